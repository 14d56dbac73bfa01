"use strict";
// Runs last, when every script has added its views.

if (here !== "default") document.title = `${here} · scheduler0-mock`;
drawHelp();
drawZoom();
drawTabs();
drawSay();
listen();
