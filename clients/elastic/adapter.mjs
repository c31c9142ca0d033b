// Drives the node pool of @elastic/transport, with its defaults (README.md).
import { ClusterConnectionPool, Serializer, Transport, UndiciConnection } from '@elastic/transport';
import { Failure, reasonOf, say, serve, tellAnswer } from '../common/bascule.mjs';

/**
 * @typedef {import('../common/bascule.mjs').Node} Node
 * @typedef {import('../common/bascule.mjs').Request} Request
 * @typedef {import('../common/bascule.mjs').State} State
 * @typedef {import('@elastic/transport').TransportResult<string>} Result
 */

/** @type {Node[]} */
let nodes;
/** @type {ClusterConnectionPool} */
let pool;
/** @type {Transport} */
let transport;
/** @type {Map<number, AbortController>} */
const underWay = new Map();

/** @param {{ url: URL } | null} connection */
const nameOf = (connection) => nodes.find((node) => new URL(node.url).href === connection?.url.href)?.name;

/**
 * Of the system's word for it the transport leaves only the text: "connect ECONNREFUSED 127.0.0.1:8080".
 * @param {any} error
 */
function whyOf({ name, message }) {
    const code = message.startsWith('other side closed') ? 'ECONNRESET' : message.match(/\bE[A-Z]{4,}\b/)?.[0];
    return reasonOf({ name, code, message: `${name}: ${message}` });
}

// Remembers how the last request ended, since the pool is not told.
class ToldConnection extends UndiciConnection {
    why = '';
    failures = 0;

    /** @param {any} params @param {any} options @returns {Promise<any>} */
    async request(params, options) {
        try {
            const answer = await super.request(params, options);
            this.why = 'status'; // of an answer only that one kills a node
            this.failures += answer.statusCode >= 500 ? 1 : 0;
            return answer;
        } catch (/** @type {any} */ error) {
            if (error.name !== 'RequestAbortedError') { // by the caller
                this.why = whyOf(error);
                this.failures++;
            }
            throw error;
        }
    }
}

// The pool's own decisions, told as they are taken.
class ToldPool extends ClusterConnectionPool {
    /** @param {any} connection */
    markDead(connection) {
        const { why, failures } = connection;
        super.markDead(connection);
        say({ ev: 'node', name: nameOf(connection), state: 'failed', why, failures });
        return this;
    }

    /** @param {any} connection */
    markAlive(connection) {
        const wasDead = connection.status !== 'alive';
        super.markAlive(connection);
        if (wasDead) {
            const { failures } = connection;
            say({ ev: 'node', name: nameOf(connection), state: 'healthy', why: 'answered again', failures });
        }
        return this;
    }
}

// The text of an answer as it came, unless the library would throw at it.
class PlainSerializer extends Serializer {
    /** @param {string} text @returns {any} */
    deserialize(text) {
        super.deserialize(text);
        return text;
    }
}

/**
 * options: those of Transport (maxRetries, requestTimeout, retryOnTimeout ...), and in `pool` those of the pool
 * (resurrectStrategy, pingTimeout).
 * @param {Node[]} given
 * @param {Record<string, any>} options
 */
async function start(given, options) {
    nodes = given;
    pool = new ToldPool({ Connection: ToldConnection, ...options.pool });
    pool.addConnection(nodes.map((node) => node.url));
    transport = new Transport({ ...options, connectionPool: pool, serializer: new PlainSerializer() });
    return ['cancel', 'status', 'telemetry'];
}

/**
 * @param {Result} result
 * @param {Request} order
 */
function answerOf({ statusCode, headers, body, meta }, order) {
    const bytes = Buffer.from(order.method === 'HEAD' ? '' : body ?? ''); // to HEAD the library says yes or no
    /** @param {string} name */
    const get = (name) => headers?.[name]?.toString();
    return {
        ...tellAnswer({ status: statusCode ?? 0, headers: { get }, bytes }, order),
        node: nameOf(meta.connection),
        attempts: meta.attempts + 1,
    };
}

/** @param {Request} order */
async function request(order) {
    const { id, method, path, headers, body } = order;
    const giveUp = new AbortController();
    underWay.set(id, giveUp);
    const [bare, querystring] = path.split(/\?(.*)/s);
    try {
        const what = { method, path: bare, querystring, body };
        const result = await transport.request(what, { headers, meta: true, signal: giveUp.signal });
        return answerOf(/** @type {Result} */ (result), order);
    } catch (/** @type {any} */ error) {
        if (error.name === 'ResponseError') { // an answer of 4xx or 5xx is an exception there
            return answerOf(error.meta, order);
        }
        const meta = error.meta?.meta;
        throw new Failure(whyOf(error), meta?.connection ? meta.attempts + 1 : undefined);
    } finally {
        underWay.delete(id);
    }
}

// It spreads load, so no node is the active one.
async function status() {
    return {
        nodes: pool.connections.map((connection) => ({
            name: nameOf(connection) ?? '',
            state: /** @type {State} */ (connection.status === 'alive' ? 'healthy' : 'failed'),
        })),
    };
}

serve({ start, request, status, cancel: (id) => underWay.get(id)?.abort() });
