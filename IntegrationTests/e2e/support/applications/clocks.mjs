// Responds to each request with its time, and prints its port.
import assert from "node:assert/strict";
import { createServer } from "node:http";

const server = createServer((request, response) => {
  const began = performance.now();
  request.resume();
  setTimeout(() => {
    const now = new (class extends Date {})();
    assert(performance.now() > began && now instanceof Date && new Date().constructor === Date);
    assert(Math.abs(Date.now() - now) < 1000 && Math.abs(Date.parse(Date()) - now) < 2000 && +new Date(5) === 5);
    response.end(now.toISOString());
  }, 2);
});
server.listen(0, "127.0.0.1", () => console.log(server.address().port));
