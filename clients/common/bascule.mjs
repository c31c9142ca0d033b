// What adapters in Node share: the lines of the client protocol (docs/your-client.md), in and out.
// Knows nothing about HTTP, nodes or failover.
import { createHash } from 'node:crypto';
import { createInterface } from 'node:readline';
import { boundedConsole } from './log.mjs';
import { reasonOf } from './reasons.mjs';

export { reasonOf };

const BODY_TOLD = 1024 * 1024; // bytes
const TEXT_TOLD = 16 * 1024; // So much is told unasked, and bascule sees whether it breaks off or is binary.

/**
 * @typedef {{ name: string, url: string }} Node
 * @typedef {'healthy' | 'failed' | 'probing'} State
 * @typedef {{ op: 'request', id: number, method: string, path: string, headers: Record<string, string>,
 *     body?: string, want?: string }} Request
 * @typedef {{ op: 'stream', id: number, kind: string, path: string }} Stream
 * @typedef {{ active?: string, nodes: { name: string, state: State, latency_ms?: number | null }[] }} Status
 * @typedef {object} Client
 * @property {(nodes: Node[], options: Record<string, any>) => Promise<string[]>} start gives the features
 * @property {(order: Request) => Promise<object>} request gives what a `response` says; a rejection becomes an `error`
 * @property {(id: number) => void} [cancel]
 * @property {(name: string) => unknown} [switch] refuses by a rejection
 * @property {() => unknown} [reset] likewise
 * @property {() => Promise<Status>} [status]
 * @property {(order: Stream) => void} [stream]
 * @property {(id: number) => void} [close]
 */

// Standard output belongs to the protocol.
globalThis.console = boundedConsole((text) => void process.stderr.write(text));

let unsaid = '';

function flush() {
    process.stdout.write(unsaid);
    unsaid = '';
}

/**
 * Lines of one turn of the event loop are written at once.
 * @param {object} what
 */
export function say(what) {
    if (unsaid === '') {
        setImmediate(flush);
    }
    unsaid += JSON.stringify(what) + '\n';
}

/**
 * What a `response` says of an answer; of one whose body is not known, without that.
 * @param {{ status: number, headers?: { get(name: string): string | null | undefined }, bytes?: Buffer }} answer
 * @param {Request} order
 */
export function tellAnswer({ status, headers, bytes }, order) {
    const type = headers?.get('content-type') ?? '';
    return {
        status,
        type,
        encoding: headers?.get('content-encoding') ?? undefined,
        location: headers?.get('location') ?? (headers && status >= 300 && status < 400 ? '' : undefined),
        ...(bytes && {
            length: bytes.length,
            body_sha256: createHash('sha256').update(bytes).digest('hex'),
            body: order.want === 'body' || (/json|text\/|xml|javascript/i.test(type) && bytes.length <= TEXT_TOLD)
                ? beginning(bytes) : undefined,
        }),
    };
}

/**
 * As text, with no part of a character at its end.
 * @param {Buffer} bytes
 */
const beginning = (bytes) => new TextDecoder('utf-8', { ignoreBOM: true })
    .decode(bytes.subarray(0, BODY_TOLD), { stream: bytes.length > BODY_TOLD });

/** What `request` throws where it knows how often nodes were asked. */
export class Failure extends Error {
    /**
     * @param {string} reason
     * @param {number} [attempts]
     */
    constructor(reason, attempts) {
        super(reason);
        this.attempts = attempts;
    }
}

/**
 * Runs until `stop`.
 * @param {Client} client
 */
export function serve(client) {
    /** @param {string} op @param {() => unknown} run */
    const command = async (op, run) => {
        try {
            await run();
            say({ ev: 'done', op });
        } catch (error) {
            say({ ev: 'refused', op, why: reasonOf(error) });
        }
    };
    /** @type {Record<string, (order: any) => unknown>} */
    const handlers = {
        async start({ nodes, options }) {
            say({ ev: 'ready', features: await client.start(nodes, options ?? {}) });
        },
        async request(order) {
            try {
                say({ ev: 'response', id: order.id, ...(await client.request(order)) });
            } catch (error) {
                const told = error instanceof Failure
                    ? { reason: error.message, attempts: error.attempts }
                    : { reason: reasonOf(error) };
                say({ ev: 'error', id: order.id, ...told });
            }
        },
        switch: (order) => command('switch', () => client.switch?.(order.name)),
        reset: () => command('reset', () => client.reset?.()),
        async status() {
            try {
                say({ ev: 'status', ...(await client.status?.()) });
            } catch (error) { // nobody's request depends on it
                console.error('status:', error);
            }
        },
        cancel: (order) => client.cancel?.(order.id),
        stream: (order) => client.stream?.(order),
        close: (order) => client.close?.(order.id),
        stop() {
            flush();
            process.exit(0);
        },
    };
    const lines = createInterface({ input: process.stdin, crlfDelay: Infinity });
    lines.on('line', (line) => {
        const order = JSON.parse(line);
        if (!Object.hasOwn(handlers, order.op)) {
            return;
        }
        Promise.resolve(handlers[order.op](order)).catch((error) => {
            console.error(`${order.op}:`, error);
            process.exit(1);
        });
    });
    lines.on('close', () => process.exit(0));
}
