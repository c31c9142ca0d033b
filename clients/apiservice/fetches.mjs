// What the module asks its nodes, as its `fetch` sees it: which request is a caller's, how each ended, and why
// one failed. Decides nothing about nodes.
import { AsyncLocalStorage } from 'node:async_hooks';
import { reasonOf } from '../common/reasons.mjs';

const REQUEST_ID = 'X-Request-Id';

/**
 * @typedef {object} Attempt
 * @property {string} [node] name
 * @property {string} why why it failed, 'timeout' as long as nothing came, and '' for a good answer
 * @property {number} status 0: nobody answered
 * @property {Headers} [headers]
 * @property {Buffer} [bytes] of the body, once the module has read it
 * @property {Promise<ArrayBuffer>} [reading] the body, once the module has begun to read it
 *
 * @typedef {{ path: string, method: string, requestId?: string, attempts: Attempt[], leftFor?: string,
 *     hasReturned?: boolean }} Caller
 */

export class Fetches {
    /** Those that failed while a caller waited, by node. @type {Map<string, number>} */
    failures = new Map();
    /** The methods of requests whose headers the module passes on. @type {Set<string>} */
    passing = new Set();
    /** Where the page was sent after a failover, behind the back of its caller. @type {string | undefined} */
    leftFor;
    /** All that was asked, for whomever. */
    count = 0;
    /** Before a caller's request goes to a node. @type {(name: string) => void} */
    onBegin = () => {};
    /** After any came to its end. @type {(failed: boolean) => void} */
    onEnd = () => {};

    /** @type {AsyncLocalStorage<Caller | undefined>} */
    #callers = new AsyncLocalStorage();
    /** Why each node failed last, if it did not answer since. @type {Map<string | undefined, string>} */
    #troubles = new Map();
    /** The module asks for a caller's path by itself, beside the caller's request. */
    #looksFirst = false;
    #fetch;
    #nodeOf;

    /**
     * @param {typeof globalThis.fetch} fetch
     * @param {(url: string) => string | undefined} nodeOf
     */
    constructor(fetch, nodeOf) {
        this.#fetch = fetch;
        this.#nodeOf = nodeOf;
    }

    /**
     * Runs `call` for a caller, whose attempts are known afterwards; for nobody without one.
     * @template T
     * @param {Caller | undefined} caller
     * @param {() => T} call
     */
    serve(caller, call) {
        return this.#callers.run(caller, call);
    }

    /** The one for whom the module works just now. */
    get caller() {
        return this.#callers.getStore();
    }

    /**
     * Stands in for the global one.
     * @param {string | URL | Request} resource
     * @param {RequestInit} [init]
     */
    fetch = async (resource, init = {}) => {
        const from = resource instanceof Request ? resource : { url: String(resource), method: 'GET', headers: {} };
        const method = (init.method ?? from.method).toUpperCase();
        const headers = new Headers(init.headers ?? from.headers);
        const { caller } = this;
        this.count++;
        if (headers.has(REQUEST_ID)) {
            this.passing.add(method);
        }
        /** @type {Attempt} */
        const attempt = { node: this.#nodeOf(from.url), why: 'timeout', status: 0 };
        if (!caller || !this.#isFor(caller, from.url, method, headers)) {
            return this.#ask(attempt, caller, resource, { redirect: 'manual', ...init });
        }
        if (caller.requestId) {
            headers.set(REQUEST_ID, caller.requestId);
        }
        caller.attempts.push(attempt);
        if (attempt.node) {
            this.onBegin(attempt.node);
        }
        return this.#ask(attempt, caller, resource, { redirect: 'manual', ...init, headers });
    };

    /**
     * A health check or a token that is fetched meanwhile is not what the caller asked for. A retry may
     * well have headers of its own.
     * @param {Caller} caller
     * @param {string} url
     * @param {string} method
     * @param {Headers} headers
     */
    #isFor(caller, url, method, headers) {
        if (headers.has(REQUEST_ID)) {
            return headers.get(REQUEST_ID) === caller.requestId;
        }
        const isRetry = caller.attempts.length > 0 && caller.attempts.every(({ why }) => why !== '');
        const isAlike = url.endsWith(caller.path) && method === caller.method;
        this.#looksFirst ||= isAlike && !isRetry && this.passing.has(method);
        return isAlike && (!this.passing.has(method) || (isRetry && !this.#looksFirst));
    }

    /**
     * @param {Attempt} attempt
     * @param {Caller | undefined} caller
     * @param {string | URL | Request} resource
     * @param {RequestInit} init
     */
    async #ask(attempt, caller, resource, init) {
        let response;
        try {
            response = await this.#fetch(resource, init);
        } catch (error) {
            this.#end(attempt, caller, reasonOf(error));
            throw error;
        }
        attempt.status = response.status;
        attempt.headers = response.headers;
        this.#end(attempt, caller, response.status >= 400 ? 'status' : '');
        return this.#watchBody(response, attempt, caller);
    }

    /**
     * @param {Attempt} attempt
     * @param {Caller | undefined} caller
     * @param {string} why
     */
    #end(attempt, caller, why) {
        const { node } = attempt;
        // Given up since another attempt of that caller was answered.
        const isBeaten = why === 'timeout' && caller?.attempts.some((other) => other !== attempt && other.why === '');
        attempt.why = why;
        if (attempt.status > 0 && attempt.status < 500) {
            this.#troubles.delete(node);
        } else if (!isBeaten) {
            this.#troubles.set(node, why);
            if (caller && node) {
                this.failures.set(node, (this.failures.get(node) ?? 0) + 1);
            }
        }
        this.onEnd(why !== '');
    }

    /**
     * All readers of the body go through one, so that it is known, and also when it broke off.
     * @param {Response} response
     * @param {Attempt} attempt
     * @param {Caller | undefined} caller
     */
    #watchBody(response, attempt, caller) {
        const read = response.arrayBuffer.bind(response);
        const clone = response.clone.bind(response);
        const arrayBuffer = async () => {
            const wasUsed = response.bodyUsed;
            try {
                const reading = read();
                attempt.reading ??= reading;
                const body = await reading;
                attempt.bytes = Buffer.from(body);
                return body;
            } catch (error) {
                if (!wasUsed && attempt.status < 500) {
                    const why = reasonOf(error);
                    attempt.status = 0;
                    this.#end(attempt, caller, why === 'timeout' ? why : 'truncated');
                }
                throw error;
            }
        };
        const text = async () => new TextDecoder().decode(await arrayBuffer());
        return Object.assign(response, {
            arrayBuffer,
            text,
            json: async () => JSON.parse(await text()),
            blob: async () => new Blob([await arrayBuffer()], { type: response.headers.get('content-type') ?? '' }),
            clone: () => this.#watchBody(clone(), attempt, caller),
        });
    }

    /**
     * Why the module gives up a node just now.
     * @param {string} name
     */
    why(name) {
        const failed = (this.caller?.attempts ?? []).filter((attempt) => attempt.why !== '').reverse();
        const own = failed.find((attempt) => attempt.node === name)?.why ?? this.#troubles.get(name);
        // It may blame one node for what another one did.
        return own ?? (failed.length > 0 ? `${failed[0].why} of ${failed[0].node}` : 'nothing that was seen');
    }
}
