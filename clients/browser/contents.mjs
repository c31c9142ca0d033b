// Tells by its content whether a message or an answer is of no use to a page.
import { within } from './tell.mjs';

const ERROR_CODE_MIN = 400;
const BODY_MAX = 1 << 20;
const BODY_WITHIN = 1000;

/** @param {unknown} value */
const holdsSomething = (value) => value === true || Object.keys(value ?? {}).length > 0;

/** @param {any} message */
const hasError = (message) => holdsSomething(message?.error) ||
    (Array.isArray(message?.errors) && message.errors.length > 0) ||
    (Number.isInteger(message?.error) && (message.error < 0 || message.error >= ERROR_CODE_MIN));

/** As for the streams of other clients (docs/metrics.md, "Streams").
 * @param {import('./tell.mjs').Options} options @param {string} text @param {string} [type] */
export function isHeartbeatOrError({ heartbeats, typeMembers }, text, type) {
    const ofSocketIo = /^42[^[]*(\[.*)/s.exec(text)?.[1];
    let message;
    try {
        message = JSON.parse(ofSocketIo ?? text.split('\x1e')[0]);
    } catch {
        message = undefined;
    }
    const words = [text, type, ...typeMembers.map((name) => message?.[name])];
    const members = Object.values(message ?? {});
    if (members.length === (Array.isArray(message) ? 2 : 1)) {
        words.push(members.at(-1), Object.keys(message)[0]);
    }
    if (ofSocketIo) {
        words.push(members[0]);
    }
    const results = [message, message?.payload, typeof message?.[0] === 'string' && message[1]];
    return text === '' || results.some(hasError) || message?.[3] === 'phx_error' ||
        words.some((word) => typeof word === 'string' && heartbeats.includes(word.toLowerCase()));
}

export class Repeats {
    /** @type {Map<string, { last: string, count: number, isUsual: boolean }>} */
    #streams = new Map();

    /** Are `id` and data those of the event before, in a stream that began with new ones?
     * @param {import('./call.mjs').Call} call @param {string} id @param {string} text */
    isStuck({ name }, id, text) {
        const { last, count = 0, isUsual = false } = this.#streams.get(name) ?? {};
        const event = `${id}\n${text}`;
        const isRepeated = event === last;
        const stream = { last: event, count: count + Number(!isRepeated), isUsual: isUsual || (isRepeated && count < 3) };
        this.#streams.set(name, stream);
        return isRepeated && !stream.isUsual;
    }
}

export class JsonAnswers {
    /** @type {Set<string>} The patterns of the calls whose JSON could once be read. */
    #readable = new Set();

    /** Returns whether the whole answer cannot be read, as those before it could.
     * @param {import('./call.mjs').Call} call @param {() => Promise<{ body: string, base64Encoded: boolean }>} ask */
    async isSpoiled({ pattern, bytes }, ask) {
        // The body is gone if the page has been left.
        const answer = bytes <= BODY_MAX ? await within(BODY_WITHIN, ask().catch(() => undefined)) : undefined;
        if (!answer?.body) {
            return false;
        }
        const text = answer.base64Encoded ? Buffer.from(answer.body, 'base64').toString() : answer.body;
        try {
            JSON.parse(text.replace(/^\uFEFF?(\)]}',?)?/, ''));
        } catch {
            return this.#readable.has(pattern);
        }
        this.#readable.add(pattern);
        return false;
    }
}
