// Shows the errors that an Express application handles itself, for which it has no event.
"use strict";

const ON_ERROR = Symbol("scheduler0-mock");

/**
 * Express sets `params` before it calls a handler. That reveals the application, also behind a function of the test's.
 * @param {import("node:http").IncomingMessage} request @param {(error: unknown) => void} onError
 */
function watchExpressErrors(request, onError) {
  Object.defineProperty(request, ON_ERROR, { value: onError });
  const trap = (value, enumerable) => Object.defineProperty(request, "params", {
    configurable: true, enumerable, get: () => value,
    set(params) {
      if (typeof request.app === "function") watchLayers(request.app);
      trap(params, true);
    },
  });
  trap(undefined, false);
}

/**
 * A layer passes whatever its handler throws to `next`.
 * @param {Function} application
 */
function watchLayers(application) {
  const router = application.lazyrouter ? application._router : application.router;
  const layers = Object.getPrototypeOf(router?.stack?.[0] ?? {});
  const name = ["handleRequest", "handle_request"].find((each) => layers[each]), handle = layers[name];
  if (!handle || layers[ON_ERROR]) return;
  layers[ON_ERROR] = true;
  layers[name] = function (request, response, next) {
    return handle.call(this, request, response, !request[ON_ERROR] ? next : (error) => {
      request[ON_ERROR](error);
      return next(error);
    });
  };
}

module.exports = { watchExpressErrors };
