// Sends a request and blocks until its response, so that a synchronous fake can ask the server.
"use strict";
const { receiveMessageOnPort, Worker, workerData, MessageChannel } = require("node:worker_threads");
const { send } = require("./transport.js");

const LIMIT_MS = 60_000;

/** @type {{ port: import("node:worker_threads").MessagePort, signal: Int32Array } | undefined} */
let channel;

/** @param {Parameters<typeof send>} request @returns {string} */
function sendAndWait(...request) {
  const { port, signal } = channel ??= startWorker();
  Atomics.store(signal, 0, 0);
  port.postMessage(request);
  Atomics.wait(signal, 0, 0, LIMIT_MS);
  const { text, error } = receiveMessageOnPort(port)?.message ?? { error: "the server did not respond" };
  if (error) throw new Error(`scheduler0-mock: ${error}`);
  return text;
}

function startWorker() {
  const { port1, port2 } = new MessageChannel(), signal = new Int32Array(new SharedArrayBuffer(4));
  new Worker(__filename, { workerData: { port: port2, signal }, transferList: [port2], execArgv: [] }).unref();
  return { port: port1, signal };
}

if (require.main === module) {
  const { port, signal } = workerData;
  port.on("message", async (request) => {
    port.postMessage(await send(...request).then((text) => ({ text }), (error) => ({ error: error.message })));
    Atomics.store(signal, 0, 1);
    Atomics.notify(signal, 0);
  });
}

module.exports = { sendAndWait };
