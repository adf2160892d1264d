// Receives the alerts that the servers post. It runs in its own thread, so that sending load does not delay the times.
import http from 'node:http';
import { parentPort, workerData } from 'node:worker_threads';
import { now } from './clock.mjs';

let batch = [];
const flush = () => {
  if (batch.length) {
    parentPort.postMessage(batch);
    batch = [];
  }
};
setInterval(flush, 5);
http
  .createServer((req, res) => {
    const chunks = [];
    req.on('data', (c) => chunks.push(c));
    req.on('end', () => {
      batch.push({ path: req.url, at: now(), body: Buffer.concat(chunks).toString('utf8') });
      res.writeHead(200, { 'content-length': '0' });
      res.end();
    });
  })
  .listen(workerData.port, '127.0.0.1', function () {
    parentPort.postMessage({ port: this.address().port });
  });
