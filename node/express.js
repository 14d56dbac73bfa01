// Shows the errors that an Express application handles itself, for which it has no event.
"use strict";

const ON_ERROR = Symbol("scheduler0-mock"), PARAMS = Symbol("params");
// All requests share these functions, so that the engine gives them one shape.
const PARAMS_TRAP = {
  configurable: true,
  get() {
    return this[PARAMS];
  },
  set(params) {
    if (typeof this.app === "function") watchLayers(this.app);
    if (!(PARAMS in this)) Object.defineProperty(this, "params", { ...PARAMS_TRAP, enumerable: true });
    this[PARAMS] = params;
  },
};

/**
 * Express sets `params` before it calls a handler. That reveals the application, also behind a function of the test's.
 * @param {import("node:http").IncomingMessage} request @param {(error: unknown) => void} onError
 */
function watchExpressErrors(request, onError) {
  request[ON_ERROR] = onError;
  Object.defineProperty(request, "params", PARAMS_TRAP);
}

/**
 * An error reaches a handler for errors only through this method of its layer.
 * @param {Function} application
 */
function watchLayers(application) {
  const router = application.lazyrouter ? application._router : application.router;
  const layers = Object.getPrototypeOf(router?.stack?.[0] ?? {});
  const name = ["handleError", "handle_error"].find((each) => layers[each]), handle = layers[name];
  if (!handle || layers[ON_ERROR]) return;
  layers[ON_ERROR] = true;
  layers[name] = function (error, request, response, next) {
    request[ON_ERROR]?.(error);
    return handle.call(this, error, request, response, next);
  };
}

module.exports = { watchExpressErrors };
