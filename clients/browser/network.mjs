// Follows the requests of one loaded page: which of them brought data from a node, and which failed or still wait.
// It only listens: a header of ours would bring about preflights that the page does not have.
import { createHash } from 'node:crypto';
import { Owed } from './owed.mjs';
import { now, oneLine } from './tell.mjs';

const LOOP = { count: 40, within: 3000 };
const CALLS = new Set(['Fetch', 'XHR', 'EventSource', 'WebSocket']);
const PARTS = new Set(['Image', 'Media', 'Stylesheet', 'Script']);
const PROBE = /\/(health|healthz|healthcheck|ping|readyz|livez)\/?$/;
const ID = /\/(?!v\d+(\/|$))[^/]*\d[^/]*/g; // a part of a path that has a digit, and is no version
const VALUE = /(?<![\w.-])[\w.-]*\d[\w.-]*/g; // of a query or body, likewise
const WHOLE_WITHIN = 1000; // an answer that ends so soon after its head is no stream
const LEFT_WITHIN = 200; // a page that leaves an answer so soon wanted only its head
const TELL_EVERY = 250; // of the data that go on coming over one call
const GIVEN_UP = 'given up by the page';
const CLOSED = 'closed';
const KEPT = 500; // of each list

/**
 * @typedef {object} Call
 * @property {string} name such as "POST /api/auth/login"
 * @property {string} pattern the name without its ids
 * @property {string} question ... with its query and body, since one path may take all kinds, as with GraphQL
 * @property {boolean} isRelayed it does not go straight to a node
 * @property {string} place the node's name, else host and port
 * @property {string} [node]
 * @property {boolean} isWanted its path may be that of the task's data
 * @property {boolean} isData ... and it goes to a node
 * @property {boolean} isStray a script asks where neither a node nor a service is
 * @property {boolean} isStream
 * @property {boolean} isPart no data, but the page needs it: a picture, style or script, or what a service answers
 * @property {number} begunAt
 * @property {number} bytes of its answer so far
 * @property {boolean} [isFetchedStream] its answer is a stream of events, which the page reads by `fetch`
 * @property {number} [missedSince] of a stream: since when the page had been without it, when it was opened
 * @property {number} [toldAt] when its data were last told of
 * @property {number} [status]
 * @property {number} [answeredAt] when the head of its answer came
 * @property {boolean} [mustEnd] its answer is data only once it is whole
 * @property {string} [failure]
 * @property {number} [failedAt]
 */

/** @param {URL} url */
const placeOf = (url) => url.host.replace(/^(127\.0\.0\.1|\[::1\])/, 'localhost');

/** Two questions may differ only at the end of a long body. @param {string} text */
const digestOf = (text) => createHash('sha256').update(text.replace(VALUE, '*')).digest('hex');

/** @template T @param {T[]} list @param {T} item */
function keep(list, item) {
    list.splice(0, list.push(item) - KEPT);
}

/** As for the streams of other clients (docs/metrics.md, "Streams").
 * @param {string[]} words @param {string} text @param {string} [type] */
function isHeartbeat(words, text, type) {
    let message;
    try {
        message = JSON.parse(text);
    } catch {
        message = undefined;
    }
    return !(message?.event > 0) &&
        (text === '' || [text, type, message?.type].some((word) => words.includes(String(word).toLowerCase())));
}

export class Network {
    /** @type {Map<string, Call>} */ open = new Map();
    /** @type {Call[]} */ calls = [];
    /** @type {{ at: number, node?: string, call: Call }[]} */ data = [];
    /** @type {{ at: number, key: string }[]} */ #sent = [];
    /** @type {Map<string, string>} The calls that went to nodes, and those that went astray, in all loads. */
    #strays = new Map();
    #ofNodes = new Set();
    /** @type {Set<string>} The calls that were seen to end. A page need not read a body, and then none does. */
    #ending = new Set();
    /** @type {Set<string>} The streams that were seen to bring more than heartbeats. */
    #eventful = new Set();
    /** @type {Map<string, { isNamed: boolean, type?: string, status?: number }>} The first good answer to each call. */
    #usual = new Map();
    /** @type {string | undefined} What was asked in a loop since the page was loaded. */ loop;
    isRehearsing = true;

    /** @param {import('./tell.mjs').Options} options @param {(sign: string, facts: object) => void} note */
    constructor(options, note) {
        this.options = options;
        this.note = note;
        this.owed = new Owed(options.allowed, note);
    }

    /** The page is left: what becomes of its requests now is nobody's fault. */
    forget() {
        this.open.clear();
        this.owed.forget();
        [this.calls, this.data, this.#sent, this.loop] = [[], [], [], undefined];
    }

    /** A place that the page takes for one of its nodes, and that is none. */
    get falseNode() {
        return [...this.#strays].find(([name]) => this.#ofNodes.has(name))?.[1];
    }

    /** When the first call failed that no data have followed; Infinity if none did. */
    get failingSince() {
        const lastData = this.data.at(-1)?.at ?? -Infinity;
        const times = this.calls.filter((call) => call.isData).map(({ failedAt = -Infinity }) => failedAt);
        return Math.min(...times.filter((at) => at > lastData));
    }

    /** A request for data that has no whole answer yet. */
    get awaited() {
        return [...this.open.values()].find((call) => call.isData && !call.failure && !(call.isStream && call.status));
    }

    /** @param {import('playwright-core').CDPSession} session */
    async listen(session) {
        session.on('Network.requestWillBeSent', ({ requestId, request, type = '', timestamp }) =>
            this.#begin(requestId, request, type, timestamp * 1000));
        session.on('Network.webSocketCreated', ({ requestId, url }) =>
            this.#begin(requestId, { url, method: 'GET' }, 'WebSocket', now()));
        session.on('Network.responseReceived', (event) => this.#answer(event));
        session.on('Network.webSocketHandshakeResponseReceived', (event) => this.#answer(event));
        session.on('Network.dataReceived', ({ requestId, timestamp, dataLength }) => {
            const call = this.open.get(requestId);
            if (call) {
                call.bytes += dataLength;
                this.#receive(call, timestamp, false);
            }
        });
        session.on('Network.eventSourceMessageReceived', (event) => this.#hear(event, event.data, event.eventName));
        session.on('Network.webSocketFrameReceived', (event) => this.#hear(event, event.response.payloadData));
        session.on('Network.loadingFinished', (event) => this.#end(event));
        session.on('Network.webSocketClosed', (event) => this.#end(event));
        session.on('Network.loadingFailed', (event) => this.#end(event,
            event.canceled ? GIVEN_UP : event.corsErrorStatus ? 'refused by CORS' : event.errorText));
        await session.send('Network.enable');
    }

    /** @param {string} id @param {{ url: string, method: string, postData?: string }} request
     * @param {string} type @param {number} at */
    #begin(id, request, type, at) {
        if (!/^(http|ws)/.test(request.url) || request.method === 'OPTIONS') {
            return;
        }
        const { nodes, services, from } = this.options;
        const url = new URL(request.url);
        const node = nodes.find((one) => placeOf(new URL(one.url)) === placeOf(url))?.name;
        const isService = services.some((port) => placeOf(url) === `localhost:${port}`);
        const name = `${request.method} ${url.pathname}`;
        const isWanted = from ? url.pathname.startsWith(from) : CALLS.has(type) && !PROBE.test(url.pathname);
        // Pictures often have names of their own.
        const pattern = (type === 'Image' ? name.replace(/[^/]*$/, '*') : name).replace(ID, '/*');
        const asked = type === 'Image' ? url.pathname + url.search : url.search;
        const isStream = type === 'EventSource' || type === 'WebSocket';
        const call = {
            name,
            pattern,
            // A stream that resumes has another query.
            question: isStream ? pattern : `${pattern} ${digestOf(`${asked} ${request.postData ?? ''}`)}`,
            isRelayed: node === undefined,
            node,
            place: node ?? url.host,
            isWanted,
            isData: isWanted && (node !== undefined || (isService && (from !== undefined || this.#ofNodes.has(name)))),
            isStray: CALLS.has(type) && node === undefined && !isService,
            begunAt: at,
            bytes: 0,
            isPart: from === undefined &&
                (PARTS.has(type) ? node !== undefined || isService : isWanted && isService && !isStream),
            isStream,
        };
        const redirected = this.open.get(id);
        if (redirected?.isData && redirected.pattern !== call.pattern) {
            this.#tellData(redirected, at, 0); // to a login page, say
        }
        this.open.set(id, call);
        this.owed.miss(call, at);
        if (call.isStray) {
            this.#strays.set(name, call.place);
        } else if (node !== undefined) {
            this.#ofNodes.add(name);
        }
        if (isWanted || CALLS.has(type)) {
            const key = `${request.method} ${request.url} ${request.postData}`;
            keep(this.calls, call);
            keep(this.#sent, { at, key });
            const same = this.#sent.filter((sent) => sent.key === key && sent.at > at - LOOP.within);
            if (same.length >= LOOP.count) {
                this.loop ??= `${name} to ${call.place} ${same.length} times in ${Math.round(at - same[0].at)} ms`;
            }
        }
    }

    /** @param {{ requestId: string, timestamp: number,
     *     response: { status: number, headers: Record<string, string>, mimeType?: string,
     *         fromDiskCache?: boolean } }} event */
    #answer(event) {
        const call = this.open.get(event.requestId);
        if (!call) {
            return;
        }
        const { status, headers, mimeType, fromDiskCache } = event.response;
        const header = (/** @type {string} */ wanted) =>
            Object.entries(headers).find(([name]) => name.toLowerCase() === wanted)?.[1];
        const named = header('x-bascule-node'); // a stub tells its name, also through a proxy
        if (named && call.isWanted && !call.isStray) {
            Object.assign(call, { node: named, isData: true });
            this.#ofNodes.add(call.name);
        }
        call.isData &&= !fromDiskCache;
        if (fromDiskCache) {
            this.owed.settle(call);
        }
        Object.assign(call, { status, answeredAt: event.timestamp * 1000, mustEnd: this.#ending.has(call.name) });
        call.isFetchedStream = !call.isStream && /event-stream|ndjson/.test(mimeType ?? '');
        call.question = call.isFetchedStream ? call.pattern : call.question;
        call.missedSince = this.owed.since(call);
        if (status >= 400 && status < 500 && call.isData && !call.isStream) {
            this.#tellData(call, event.timestamp * 1000, 0); // a page may draw that as an empty list
        }
        if (status >= 400) {
            this.#fail(call, event.timestamp, `status ${status}`);
        } else if (call.isPart && !call.isWanted && status === 200 && header('content-length') === '0') {
            this.#fail(call, event.timestamp, 'a 200 without a byte');
        } else if (call.isData && this.#isStandIn(call, { isNamed: Boolean(named), type: mimeType })) {
            this.#fail(call, event.timestamp, `a ${status} ${call.node ? 'with a page for people' : "that is no node's"}`);
        }
        if (!call.failure && call.isData && (call.isStream || call.isFetchedStream)) {
            this.owed.learn(call);
        }
        if (!call.failure && (call.isStream || (call.isPart && call.isWanted && !call.mustEnd))) {
            this.owed.settle(call); // its next event may be far off, or the page may not read its body
        }
        this.#receive(call, event.timestamp, false);
    }

    /** A web server that cannot reach a node may answer by itself, with its index.html as a rule, and so may a
     * node that lacks the route.
     * @param {Call} call @param {{ isNamed: boolean, type?: string }} answer */
    #isStandIn(call, answer) {
        const usual = this.#usual.get(call.pattern) ?? (call.node ? undefined : this.#guessUsual(answer)) ??
            { ...answer, status: call.status };
        this.#usual.set(call.pattern, usual);
        // Another status may well come with another type, but a page for people is no answer to a script.
        const isOtherType = answer.type !== usual.type && (call.status === usual.status || answer.type === 'text/html');
        return call.node ? isOtherType && answer.type === 'text/html'
            : (this.options.named && usual.isNamed && !answer.isNamed) || isOtherType;
    }

    /** An id without digits makes each call a new one. It is judged by the others, if none of them is for people.
     * @param {{ isNamed: boolean, type?: string }} answer */
    #guessUsual({ isNamed, type }) {
        const others = [...this.#usual.values()];
        const isOdd = type === 'text/html' && !isNamed && others.every((other) => other.type !== type);
        return isOdd && !this.isRehearsing ? others[0] : undefined;
    }

    /** A heartbeat is no data, unless the stream has never had anything else.
     * @param {{ requestId: string, timestamp: number }} event @param {string} text @param {string} [type] */
    #hear({ requestId, timestamp }, text, type) {
        const call = this.open.get(requestId);
        if (call && !isHeartbeat(this.options.heartbeats, text, type)) {
            this.#eventful.add(call.name);
            this.#receive(call, timestamp, true);
        } else if (call && !this.#eventful.has(call.name)) {
            this.#receive(call, timestamp, true);
        }
    }

    /** Of a stream only events are data. @param {Call} call @param {number} seconds @param {boolean} isEvent */
    #receive(call, seconds, isEvent) {
        const at = seconds * 1000;
        if (call.isData && !call.failure && call.isStream === isEvent && !call.mustEnd) {
            keep(this.data, { at, node: call.node, call });
            if (at > (call.toldAt ?? -Infinity) + TELL_EVERY) {
                this.#tellData(call, at);
            }
        }
    }

    /** @param {Call} call @param {number} at @param {number} [bytes] of the whole answer */
    #tellData(call, at, bytes) {
        call.toldAt = at;
        const { node, pattern, begunAt, isRelayed } = call;
        this.owed.settle(call);
        if (bytes !== undefined) {
            this.owed.learn(call);
        }
        this.note('data', { at, span: at - begunAt, node, text: oneLine(pattern), bytes, relayed: isRelayed });
    }

    /** @param {{ requestId: string, timestamp: number }} event @param {string} [failure] */
    #end({ requestId, timestamp }, failure) {
        const call = this.open.get(requestId);
        this.open.delete(requestId);
        if (!call) {
            return;
        }
        if (call.isData && !call.isStream && !call.failure && !failure) {
            this.#tellData(call, timestamp * 1000, call.bytes);
        }
        this.#account(call, timestamp * 1000, failure);
        const took = timestamp * 1000 - (call.answeredAt ?? -Infinity);
        if (call.mustEnd && (!failure || (failure === GIVEN_UP && took < LEFT_WITHIN))) {
            call.mustEnd = false;
            this.#receive(call, timestamp, false);
        } else if (!failure && !call.isStream && took < WHOLE_WITHIN) {
            this.#ending.add(call.name);
        }
        if (failure || call.isStream) {
            this.#fail(call, timestamp, failure ?? CLOSED);
        }
    }

    /** What is the page owed, now that the call has ended?
     * @param {Call} call @param {number} at @param {string} [failure] */
    #account(call, at, failure) {
        const hasBroken = failure !== undefined && failure !== GIVEN_UP;
        if (failure === GIVEN_UP && !call.failure) {
            this.owed.giveUp(call, at);
        }
        if (call.isStream || call.isFetchedStream) {
            // A task may be done with its stream, and another one may have taken its place.
            const isReplaced = [...this.open.values()]
                .some((other) => other.pattern === call.pattern && other.status && !other.failure);
            const wasTurnedAway = at < (call.answeredAt ?? at) + WHOLE_WITHIN;
            if ((hasBroken || this.options.changes !== undefined) && !isReplaced && !call.failure) {
                this.owed.miss(call, (wasTurnedAway ? call.missedSince : undefined) ?? at);
            }
        } else if (call.isPart && !call.isData && !call.failure && !failure) {
            this.owed.learn(call);
            this.owed.settle(call);
        } else if (hasBroken && call.status && !call.failure && this.owed.knows(call)) {
            // It has broken off, where it used to come whole: its head was no data after all.
            this.data = this.data.filter((data) => data.call !== call);
            this.owed.miss(call, call.begunAt);
        }
    }

    /** @param {Call} call @param {number} seconds @param {string} failure */
    #fail(call, seconds, failure) {
        if (!call.failure) {
            Object.assign(call, { failure, failedAt: seconds * 1000 });
            if (failure !== GIVEN_UP && failure !== CLOSED) {
                this.owed.fail(call);
            }
            const text = oneLine(`${call.name} at ${call.place}: ${failure}`);
            const node = call.isData ? call.node : undefined;
            this.note('failed', { at: call.failedAt, node, text, relayed: call.isRelayed });
        }
    }
}
