// Drives an adapter without bascule, beside nodes that behave as they are told, and prints what it said, line by
// line; at the end what the nodes saw: {"seen": [{"node", "method", "path", "id"}, ...]}.
//   node drive.mjs PLAY ADAPTER...
// PLAY is JSON: {"nodes": [...], "options": {}, "orders": [[{...}, ...], ...]}. A node "refuses", "hangs", "fails",
// "fails once", is "moved", "garbled", "padded", "packed", "ok", or has a "page" or a "picture". Orders of one list are
// given at once, those of the next one when they are answered.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createInterface } from 'node:readline';
import { gzipSync } from 'node:zlib';

const NAMES = ['primary', 'backup-1', 'backup-2'];
const { nodes, options = {}, orders = [] } = JSON.parse(process.argv[2]);
const seen = [];

const answers = {
    ok: (response) => response.writeHead(200, { 'Content-Type': 'application/json; charset=utf-8' })
        .end('{"status":"UP"}'),
    garbled: (response) => response.writeHead(200, { 'Content-Type': 'application/json' }).end('{"status'),
    padded: (response) => response.writeHead(200, { 'Content-Type': 'application/json' }).end('[1]\0\0'),
    packed: (response) => response.writeHead(200, { 'Content-Encoding': 'gzip' }).end(gzipSync('x'.repeat(5000))),
    page: (response) => response.writeHead(200, { 'Content-Type': 'text/html' }).end('<p>Hello'),
    picture: (response) => response.writeHead(200, { 'Content-Type': 'image/gif' }).end('GIF89a'),
    fails: (response) => response.writeHead(503).end(),
    moved: (response) => response.writeHead(302, { Location: '/elsewhere' }).end(),
    hangs: () => {},
};

async function startNode(behaviour, index) {
    const server = createServer((request, response) => {
        const { method, url, headers } = request;
        seen.push({ node: NAMES[index], method, path: url, id: headers['x-request-id'] });
        const isFirst = seen.filter(({ node }) => node === NAMES[index]).length === 1;
        answers[behaviour === 'fails once' ? (isFirst ? 'fails' : 'ok') : behaviour](response);
    });
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address();
    if (behaviour === 'refuses') {
        server.close();
    }
    return { name: NAMES[index], url: `http://127.0.0.1:${port}` };
}

const started = await Promise.all(nodes.map(startNode));
const adapter = spawn(process.argv[3], process.argv.slice(4), { stdio: ['pipe', 'pipe', 'inherit'] });
const give = (order) => adapter.stdin.write(`${JSON.stringify(order)}\n`);
let unanswered = 0;

function next() {
    const now = orders.shift() ?? [{ op: 'stop' }];
    unanswered = now.length;
    now.forEach((order, index) => give({ id: seen.length * 100 + index, ...order }));
}

createInterface({ input: adapter.stdout }).on('line', (line) => {
    console.log(line);
    const { ev } = JSON.parse(line);
    if (ev === 'ready') {
        next();
    } else if (['response', 'error', 'status', 'done', 'refused'].includes(ev) && --unanswered === 0) {
        setImmediate(next);
    }
});
give({ op: 'start', protocol: 1, nodes: started, options });
const [status] = await once(adapter, 'close');
console.log(JSON.stringify({ seen }));
process.exit(status);
