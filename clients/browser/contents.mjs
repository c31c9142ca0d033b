// Tells by its content whether a message or an answer is of no use to a page.
import { within } from './tell.mjs';

const ERROR_CODE_MIN = 400;
const BODY_MAX = 1 << 20;
const GUARD = /^(\)]}',?|while ?\(1\);|for ?\(;;\);)/; // It keeps other pages from running JSON as a script.
export const BODY_WITHIN = 1000;

/** @param {unknown} value */
const holdsSomething = (value) => value === true || Object.keys(value ?? {}).length > 0;

/** @param {any} result */
function hasError(result) {
    const [error, errors] = [result?.error ?? result?.Error, result?.errors ?? result?.Errors];
    return holdsSomething(error) || (Array.isArray(errors) && errors.length > 0) ||
        (Number.isInteger(error) && (error < 0 || error >= ERROR_CODE_MIN));
}

/** As for the streams of other clients (docs/metrics.md, "Streams").
 * @param {import('./tell.mjs').Options} options @param {string} text @param {string} [type]
 * @returns {{ isHeartbeat: boolean, isError: boolean, filled: string[] }} */
function readMessage(options, text, type) {
    const { heartbeats, typeMembers } = options;
    const ofSocketIo = /^42[^[]*(\[.*)/s.exec(text)?.[1];
    let message;
    try {
        message = JSON.parse(ofSocketIo ?? text.split('\x1e')[0]);
    } catch {
        message = undefined;
    }
    if (Array.isArray(message) && message.length > 0 && message.every((each) => each?.constructor === Object)) {
        const batch = message.map((each) => readMessage(options, JSON.stringify(each), type));
        return batch.find((each) => !each.isHeartbeat && !each.isError) ??
            batch.find((each) => !each.isHeartbeat) ?? batch[0];
    }
    const words = [text, type, ...typeMembers.map((name) => message?.[name])];
    const members = Object.values(message ?? {});
    if (members.length === (Array.isArray(message) ? 2 : 1)) {
        words.push(members.at(-1), Object.keys(message)[0]);
    }
    if (ofSocketIo) {
        words.push(members[0]);
    }
    const result = typeof message?.[0] === 'string' ? message[1] : message?.payload ?? message?.Payload ?? message;
    return {
        isHeartbeat: text === '' || message?.[3] === 'phx_error' ||
            words.some((word) => typeof word === 'string' && heartbeats.includes(word.toLowerCase())),
        isError: hasError(message) || hasError(result),
        filled: Object.keys(result ?? {}).filter((name) => result[name] !== null),
    };
}

/** The messages of one stream, over all of its connections. */
export class Feed {
    /** @type {string[]} The members of the last good message. */
    #filled = [];
    #last = '';
    #differing = 0;
    #alwaysRepeats = false;
    wasError = false; // the latest message

    /** A page that is loaded anew may get the latest event once more. */
    forget() {
        this.#last = '';
    }

    /** Are `id` and data those of the event before, in a stream that began with new ones? @param {string} event */
    #isStuck(event) {
        const isRepeated = event === this.#last;
        this.#last = event;
        this.#differing += Number(!isRepeated);
        this.#alwaysRepeats ||= isRepeated && this.#differing < 3;
        return isRepeated && !this.#alwaysRepeats;
    }

    /** A message may tell of an error elsewhere, and still have all that the page needs.
     * @param {import('./tell.mjs').Options} options @param {{ text: string, type?: string, id?: string }} message */
    bringsData(options, { text, type, id }) {
        const { isHeartbeat, isError, filled } = readMessage(options, text, type);
        this.wasError = isError;
        if (isHeartbeat || (id && this.#isStuck(`${id}\n${text}`))) {
            return false;
        }
        if (isError) {
            return this.#filled.length > 0 && this.#filled.every((name) => filled.includes(name));
        }
        this.#filled = filled;
        return true;
    }
}

export class JsonAnswers {
    /** @type {Map<string, string>} The patterns whose JSON could once be read, each with the guard before it. */
    #readable = new Map();
    /** @type {Set<string>} */ #claimed = new Set();

    /** Returns whether an answer says that it is JSON, or takes the place of one that did. A write may well
     * get a plain "OK". @param {import('./call.mjs').Call} call @param {number} status @param {string} [type] */
    mustBeJson({ name, question }, status, type = '') {
        const likeness = `${status} ${name} ${question}`;
        if (/[/+]json$/.test(type)) {
            this.#claimed.add(likeness);
            return true;
        }
        return name.startsWith('GET ') && this.#claimed.has(likeness);
    }

    /** Returns whether the whole answer cannot be read, as those before it could.
     * @param {import('./call.mjs').Call} call @param {() => Promise<{ body: string, base64Encoded: boolean }>} ask */
    async isSpoiled({ pattern, bytes }, ask) {
        // The body is gone if the page has been left.
        const answer = bytes <= BODY_MAX ? await within(BODY_WITHIN, ask().catch(() => undefined)) : undefined;
        if (!answer?.body) {
            return false;
        }
        const body = answer.base64Encoded ? Buffer.from(answer.body, 'base64').toString() : answer.body;
        const text = body.replace(/^\uFEFF/, '');
        const guard = this.#readable.get(pattern) ?? GUARD.exec(text)?.[0] ?? '';
        try {
            JSON.parse(text.startsWith(guard) ? text.slice(guard.length) : text);
        } catch {
            return this.#readable.has(pattern);
        }
        this.#readable.set(pattern, guard);
        return false;
    }
}
