// The package is CommonJS, which Jest can load. `import` gets the same objects as `require`.
import api from "./index.js";

export const { MockError, newWorld, withWorld } = api;
