// The floor of the workloads `readers-*`: a server of events that encodes each record once, and writes it to every reader.
// Usage: fan-out.js PORT. A line "COUNT RATE VALUE" on standard input sends so many records, at that rate for a second.
const http = require('node:http');
const readline = require('node:readline');

const readers = new Set();
let offset = 0;

function send(data) {
  const record = {
    topic_name: 'bench-readers',
    partition_id: 0,
    offset: offset++,
    timestamp: new Date().toISOString(),
    headers: [],
    key: null,
    value: { type: 'STRING', data },
  };
  const event = Buffer.from(`id: 0:${offset}\ndata: ${JSON.stringify(record)}\n\n`);
  readers.forEach((reader) => reader.write(event));
}

http
  .createServer((request, response) => {
    response.writeHead(200, { 'Content-Type': 'text/event-stream' }).flushHeaders();
    readers.add(response);
    response.on('close', () => readers.delete(response));
  })
  .listen({ port: process.argv[2], host: '127.0.0.1', backlog: 4096 }, () => console.log('ready'));

readline.createInterface({ input: process.stdin }).on('line', async (line) => {
  const [count, rate, value] = line.split(' ');
  const start = performance.now();
  for (let sent = 0; sent < count; sent++) {
    await new Promise((resolve) => setTimeout(resolve, start + (1000 * sent) / rate - performance.now()));
    send(value);
  }
});
