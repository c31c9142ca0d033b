// Follows the requests of one loaded page: which of them brought data from a node, and which failed or still wait.
// It only listens: a header of ours would bring about preflights that the page does not have.
import { Batches } from './batches.mjs';
import { describeCall, hasNoBody, headerOf, hidesItsQuestion, lengthOfBody, questionNumber } from './call.mjs';
import { BODY_WITHIN, Feed, JsonAnswers } from './contents.mjs';
import { Detours } from './detours.mjs';
import { Dropped } from './dropped.mjs';
import { Loops } from './loops.mjs';
import { LostTurns } from './lost-turns.mjs';
import { NeverAnswered } from './never-answered.mjs';
import { noteRound } from './own-calls.mjs';
import { Owed } from './owed.mjs';
import { notePreflight, noteUse } from './preflights.mjs';
import { StandIns } from './stand-ins.mjs';
import { now, oneLine, within } from './tell.mjs';

const WHOLE_WITHIN = 1000; // an answer that ends so soon after its head is no stream
const LEFT_WITHIN = 200; // a page that leaves an answer so soon wanted only its head
const MUTE_FROM = 2; // a stream that has ended so often in a row without an event is back only with one
const BINARY = 2; // the opcode of such frames of a WebSocket, which may hold JSON all the same
const TELL_EVERY = 250; // of the data that go on coming over one call
const PLAYABLE = 16384; // bytes of a recording, which a player need never read to its end
const GIVEN_UP = 'given up by the page';
const CLOSED = 'closed';
const EMPTY = 'without a byte';
const KEPT = 500; // of each list

/** @typedef {import('./call.mjs').Call} Call */

/** @template T @param {T[]} list @param {T} item */
function keep(list, item) {
    list.splice(0, list.push(item) - KEPT);
}

export class Network {
    /** @type {Map<string, Call>} */ open = new Map();
    /** @type {Call[]} */ calls = [];
    /** @type {{ at: number, node?: string, call: Call }[]} */ data = [];
    loops = new Loops();
    /** @type {Map<string, string>} The calls that went to nodes, and those that went astray, in all loads. */
    #strays = new Map();
    #ofNodes = new Set();
    /** @type {Set<string>} The patterns that were seen to end. A page need not read a body, and then none does. */
    #ending = new Set();
    /** @type {Set<string>} The patterns of those that came whole, however late. */
    #whole = new Set();
    /** @type {Map<string, number>} The streams that were seen to bring more than heartbeats, and how often each has
     * ended without any event since. */
    #eventful = new Map();
    #standIns;
    #dropped;
    #lostTurns;
    #neverAnswered;
    #batches;
    #detours = new Detours();
    #jsonAnswers = new JsonAnswers();
    /** @type {Map<string, Feed>} */ #feeds = new Map();
    #pagesLeft = 0;
    /** @type {Promise<unknown>} All that the browser has told so far has been taken in. */
    caughtUp = Promise.resolve();
    isRehearsing = true;
    hasPlayed = false;

    /** @param {import('./tell.mjs').Options} options @param {(sign: string, facts: object) => void} note */
    constructor(options, note) {
        this.options = options;
        this.note = note;
        this.owed = new Owed(options, note);
        this.#dropped = new Dropped(note);
        this.#lostTurns = new LostTurns(note);
        this.#neverAnswered = new NeverAnswered(this.owed, note);
        this.#batches = new Batches(note);
        this.#standIns = new StandIns(options.named);
    }

    /** A call that hangs has tried its node, also if another one was quicker. @param {number} age */
    tellHanging(age) {
        for (const call of this.open.values()) {
            if (call.isData && !call.isRelayed && !call.status && !call.hasHung && now() > call.begunAt + age) {
                call.hasHung = true;
                const text = oneLine(`${call.name} at ${call.place}: no answer so far`);
                this.note('failed', { node: call.node, text, relayed: false });
            }
        }
    }

    /** Tells what the page does without. Returns whether something that was missing before that time may still come.
     * @param {number} before */
    tellMissing(before) {
        this.#dropped.tell(this.calls, now() - this.options.allowed);
        this.#neverAnswered.tell(this.#asking, now() - this.options.allowed);
        return this.owed.tell(before);
    }

    /** The page is left: what becomes of its requests now is nobody's fault. */
    forget() {
        this.tellHanging(LEFT_WITHIN);
        this.#dropped.tell(this.calls, now() - LEFT_WITHIN);
        this.#batches.tell(this.calls);
        this.#neverAnswered.forget(this.#asking);
        this.open.clear();
        this.#pagesLeft++;
        this.#feeds.forEach((feed) => feed.forget());
        this.owed.forget();
        this.loops.forget();
        this.#lostTurns.forget();
        [this.calls, this.data] = [[], []];
    }

    /** A place that the page takes for one of its nodes, and that is none. */
    get falseNode() {
        return [...this.#strays].find(([name]) => this.#ofNodes.has(name))?.[1];
    }

    /** When the first call failed that no data have followed; Infinity if none did. */
    get failingSince() {
        const lastData = this.data.at(-1)?.at ?? -Infinity;
        const times = this.calls.filter((call) => call.isData).map(({ failedAt = -Infinity }) => failedAt);
        return Math.min(...times.filter((at) => at >= lastData));
    }

    /** The requests for data that have no whole answer yet. */
    get awaited() {
        return [...this.open.values()].filter((call) => call.isData && !call.failure && !(call.isStream && call.status));
    }

    /** Some request has not even the head of its answer yet. */
    get isAsking() {
        return this.#asking.length > 0;
    }

    get #asking() {
        return [...this.open.values()].filter((call) => !call.status && !call.failure);
    }

    get #serving() {
        return [...this.open.values()].filter((call) => call.status && !call.failure);
    }

    /** @param {import('playwright-core').CDPSession} session */
    async listen(session) {
        /** What happens keeps its order while a body is fetched. @type {typeof session.on} */
        const on = (/** @type {any} */ name, /** @type {(event: any) => void} */ take) => session.on(name, (event) => {
            const pagesLeft = this.#pagesLeft;
            this.caughtUp = this.caughtUp.then(() => pagesLeft === this.#pagesLeft && take(event));
        });
        on('Network.requestWillBeSent', async ({ requestId, request, type = '', timestamp }) => {
            const pagesLeft = this.#pagesLeft;
            const body = hidesItsQuestion(request) &&
                await within(BODY_WITHIN, session.send('Network.getRequestPostData', { requestId }).catch(() => ({})));
            // A `fetch` of what was preloaded makes no request of its own.
            const kind = type === 'Other' && request.isLinkPreload ? 'Fetch' : type;
            if (pagesLeft === this.#pagesLeft) {
                this.#begin(requestId, { ...request, ...body }, kind, timestamp * 1000);
            }
        });
        on('Network.webSocketCreated', ({ requestId, url }) =>
            this.#begin(requestId, { url, method: 'GET' }, 'WebSocket', now()));
        on('Network.responseReceived', (event) => this.#answer(event));
        on('Network.webSocketHandshakeResponseReceived', (event) => this.#answer(event));
        on('Network.dataReceived', ({ requestId, timestamp, dataLength }) => {
            const call = this.open.get(requestId);
            if (call) {
                call.bytes += dataLength;
                this.#receive(call, timestamp, false);
            }
            if (call?.isPart && call.isRecording && !call.failure && call.bytes >= PLAYABLE &&
                !this.#whole.has(call.pattern)) {
                this.owed.learn(call);
                this.owed.settle(call);
            }
        });
        on('Network.eventSourceMessageReceived', (event) => this.#hear(event, event.data, event.eventName));
        on('Network.webSocketFrameReceived', (event) =>
            this.#hear(event, event.response.opcode === BINARY
                ? Buffer.from(event.response.payloadData, 'base64').toString() : event.response.payloadData));
        on('Network.loadingFinished', async (event) => {
            const call = this.open.get(event.requestId);
            if (call?.isScripted && !call.isStream) {
                call.bytes = lengthOfBody(call, event.encodedDataLength);
            }
            this.#end(event, call && !call.failure ? await this.#findDefect(call, () =>
                session.send('Network.getResponseBody', { requestId: event.requestId })) : undefined);
        });
        on('Network.webSocketClosed', (event) => this.#end(event));
        on('Network.loadingFailed', (event) => this.#end(event,
            event.canceled ? GIVEN_UP : event.corsErrorStatus ? 'refused by CORS' : event.errorText));
        await session.send('Network.enable');
    }

    /** Says what is wrong with a whole answer, if anything.
     * @param {Call} call @param {() => Promise<{ body: string, base64Encoded: boolean }>} askForBody */
    async #findDefect(call, askForBody) {
        if (call.isJson && await this.#jsonAnswers.isSpoiled(call, askForBody)) {
            return 'JSON that cannot be read';
        }
        return call.mustHaveBytes && call.bytes === 0 ? `a 200 ${EMPTY}` : undefined;
    }

    /** @param {string} id @param {import('./call.mjs').Request} request
     * @param {string} type @param {number} at */
    #begin(id, request, type, at) {
        if (request.method === 'OPTIONS') {
            notePreflight(request);
            return;
        }
        if (!/^(http|ws)/.test(request.url)) {
            return;
        }
        const call = describeCall(request, type, at, this.options, this.#ofNodes);
        const { name, node } = call;
        const redirected = this.open.get(id);
        if (redirected?.isData && redirected.pattern !== call.pattern) {
            this.#tellHead('refused', redirected, at); // to a login page, say
            this.#tellData(redirected, at, 0);
        }
        if (redirected) {
            this.#detours.follow(redirected, call);
        }
        this.open.set(id, call);
        this.hasPlayed ||= call.isRecording;
        this.owed.miss(call, at);
        if (call.isStray) {
            this.#strays.set(name, call.place);
        } else if (node !== undefined) {
            this.#ofNodes.add(name);
        }
        if (call.isWanted || call.isScripted) {
            keep(this.calls, call);
        }
        this.loops.add(call, request);
    }

    /** @param {{ requestId: string, timestamp: number,
     *     response: { status: number, headers: Record<string, string>, mimeType?: string,
     *         fromDiskCache?: boolean, encodedDataLength?: number } }} event */
    #answer(event) {
        const call = this.open.get(event.requestId);
        if (!call) {
            return;
        }
        const { status, headers, mimeType, fromDiskCache } = event.response;
        const named = headerOf(headers, 'x-bascule-node'); // a stub tells its name, also through a proxy
        if (named && call.isWanted && !call.isStray) {
            Object.assign(call, { node: named, isData: true });
            this.#ofNodes.add(call.name);
        }
        call.isData &&= !fromDiskCache;
        if (fromDiskCache) {
            this.owed.settle(call);
        }
        call.isFetchedStream = !call.isStream && /event-stream|ndjson/.test(mimeType ?? '');
        call.isJson = call.isScripted && status < 300 && status !== 206 &&
            this.#jsonAnswers.mustBeJson(call, status, mimeType);
        call.mustHaveBytes = call.isPart && !call.isScripted && status === 200 &&
            headerOf(headers, 'content-length') === undefined;
        call.headOnWire = event.response.encodedDataLength;
        const length = headerOf(headers, 'content-encoding') ? undefined : headerOf(headers, 'content-length');
        call.announced = /^\d+$/.test(length ?? '') ? Number(length) : undefined;
        const mustEnd = !call.isStream && this.#ending.has(`${call.pattern} ${call.isFetchedStream}`);
        Object.assign(call, { status, answeredAt: event.timestamp * 1000, mustEnd });
        call.missedSince = this.owed.since(call);
        const isLostId = this.owed.countRefusal(call, status >= 400);
        if (status < 500 && call.isData && !call.isStream) {
            this.#tellHead(status < 300 || status === 304 ? 'accepted' : 'refused', call, event.timestamp * 1000);
        }
        if (status >= 400 && status < 500 && call.isData && !call.isStream && !isLostId) {
            this.#tellData(call, event.timestamp * 1000, 0); // a page may draw that as an empty list
        }
        if (status >= 400) {
            this.#fail(call, event.timestamp, `status ${status}`);
        } else if (call.isPart && call.isBeacon) {
            this.open.delete(event.requestId);
            this.owed.learn(call);
            this.owed.settle(call);
        } else if (call.isPart && !call.isWanted && status <= (call.isPicture ? 200 : 205) && hasNoBody(call, headers)) {
            // A picture that only counts its visitors may well get a 204.
            this.#fail(call, event.timestamp, `a ${status} ${EMPTY}`);
        } else if ((call.isData || call.isPart) &&
            this.#standIns.isOne(call, { isNamed: Boolean(named), type: mimeType, status }, this.isRehearsing)) {
            const how = status === 202 ? 'in the place of data'
                : call.node ? `of the type ${mimeType}` : "that is no node's";
            this.#fail(call, event.timestamp, `a ${status} ${how}`);
        }
        if (!call.failure && (call.isData || (call.isPart && call.isWanted))) {
            this.owed.learn(call); // it may have no body, or one that the page never reads
            this.owed.tellApart(call, this.#serving);
        }
        if (!call.failure && call.isData && !call.isStream) {
            this.#lostTurns.answer(call);
        }
        this.#detours.arrive(call, mimeType, this.owed);
        const isTrusted = call.isStream && (this.#eventful.get(call.name) ?? 0) < MUTE_FROM;
        if (!call.failure && (isTrusted || (call.isPart && call.isWanted && !call.isStream && !call.mustEnd))) {
            this.owed.settle(call); // its next event may be far off, or the page may not read its body
        }
        this.#receive(call, event.timestamp, false);
        // The browser calls an answer that the page does not read given up, even if there is nothing to read.
        if (call.isScripted && !call.isStream && !call.failure && hasNoBody(call, headers)) {
            this.#end(event);
        }
    }

    /** A heartbeat or an error is no data, unless the stream has never had anything else.
     * @param {{ requestId: string, timestamp: number, eventId?: string }} event
     * @param {string} text @param {string} [type] */
    #hear({ requestId, timestamp, eventId }, text, type) {
        const call = this.open.get(requestId);
        if (!call) {
            return;
        }
        const feed = this.#feeds.get(call.name) ?? new Feed();
        this.#feeds.set(call.name, feed);
        if (feed.bringsData(this.options, { text, type, id: eventId })) {
            this.#eventful.set(call.name, 0);
            this.#receive(call, timestamp, true);
        } else if (!this.#eventful.has(call.name)) {
            this.#receive(call, timestamp, true);
        } else if (feed.wasError && call.toldAt === undefined) {
            this.owed.miss(call, call.missedSince ?? call.begunAt); // Its head was trusted too soon.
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
        } else if (call.isPart && !call.failure && isEvent) {
            call.toldAt = at;
            this.owed.settle(call);
        }
    }

    /** @param {'accepted' | 'refused'} sign @param {Call} call @param {number} at */
    #tellHead(sign, call, at) {
        this.note(sign, { at, text: oneLine(call.pattern), question: questionNumber(call) });
    }

    /** @param {Call} call @param {number} at @param {number} [bytes] of the whole answer */
    #tellData(call, at, bytes) {
        call.toldAt = at;
        const { node, pattern, begunAt, isRelayed } = call;
        this.owed.settle(call);
        noteRound(call, this.calls);
        noteUse(call);
        if (bytes !== undefined) {
            this.#whole.add(pattern);
            this.owed.learn(call);
        }
        const [text, question] = [oneLine(pattern), questionNumber(call)];
        this.note('data', { at, span: at - begunAt, node, text, question, bytes, relayed: isRelayed });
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
            this.#ending.add(`${call.pattern} ${call.isFetchedStream}`);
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
        // Streams come under many types. This one has shown what it is only by breaking.
        if (hasBroken && call.isScripted && !call.isStream && call.bytes > 0 && !this.#whole.has(call.pattern) &&
            at > (call.answeredAt ?? Infinity) + WHOLE_WITHIN) {
            call.isFetchedStream = true;
            this.owed.takeForStream(call);
        }
        if (call.isStream || call.isFetchedStream) {
            // A task may be done with its stream, and another one may have taken its place.
            const wasTurnedAway = at < (call.answeredAt ?? at) + WHOLE_WITHIN;
            const muteEnds = this.#eventful.get(call.name);
            const wasMute = muteEnds !== undefined && !failure && call.toldAt === undefined;
            if (wasMute && call.status && !call.failure) {
                this.#eventful.set(call.name, muteEnds + 1);
            }
            if ((hasBroken || wasMute || this.options.changes !== undefined) && !call.failure) {
                const since = (wasTurnedAway ? call.missedSince : undefined) ?? at;
                this.owed.missStream(call, since, this.#serving, failure === GIVEN_UP);
            }
        } else if (call.isPart && !call.isData && !call.failure && !failure) {
            this.#whole.add(call.pattern);
            this.owed.learn(call);
            this.owed.settle(call);
            if (call.isScripted && call.status !== undefined && call.status < 300) {
                this.note('served', { at, text: oneLine(call.pattern), question: questionNumber(call), bytes: call.bytes });
            }
        } else if (hasBroken && call.status && !call.failure && this.#whole.has(call.pattern)) {
            // It has broken off, where it used to come whole: its head was no data after all.
            this.data = this.data.filter((data) => data.call !== call);
            this.owed.miss(call, call.begunAt);
        }
    }

    /** The end of a call has the time at which the network saw it, and its events the time at which the page got to
     * them. For a busy page that is later, and yet they did not follow the failure.
     * @param {Call} call @param {number} seconds @param {string} failure */
    #fail(call, seconds, failure) {
        if (!call.failure) {
            const heard = this.data.filter((data) => data.call === call).map(({ at }) => at);
            Object.assign(call, { failure, failedAt: Math.max(seconds * 1000, ...heard) });
            this.#lostTurns.fail(call);
            this.owed.lose(call, failure !== GIVEN_UP && failure !== CLOSED);
            const text = oneLine(`${call.name} at ${call.place}: ${failure}`);
            const node = call.isData ? call.node : undefined;
            this.note('failed', { at: call.failedAt, node, text, relayed: call.isRelayed });
            if (failure !== GIVEN_UP || seconds * 1000 > call.begunAt + LEFT_WITHIN) {
                this.#neverAnswered.add(call);
                // The next attempt may begin at once, so that one is always under way.
                this.#neverAnswered.tell(this.#asking, now() - this.options.allowed);
            }
        }
    }
}
