// What a request of the page is: where it goes, whether it may bring the task's data, and which others are like it.
import { createHash } from 'node:crypto';

const CALLS = new Set(['Fetch', 'XHR', 'EventSource', 'WebSocket']);
const PARTS = new Set(['Image', 'Media', 'Stylesheet', 'Script', 'Font', 'TextTrack', 'Ping']);
const PROBE_WORDS = 'health([zy]|[-_]?check)?|ping|readyz|readiness|livez|liveness';
const PROBE_PARTS = 'ready|live|alive|started|startup|status|check'; // Without such a word these may be data.
// After an id it is somebody's.
const PROBE = new RegExp(`^[^*]*/_*(${PROBE_WORDS})(/(${PROBE_PARTS}))?_*/?$|^\\w+ (/api|/-)?/ready$`, 'i');
const ID = /\/(?!v\d+(\/|$))[^/]*\d[^/]*/g; // a part of a path that has a digit, and is no version
const VALUE = /(?<![\w.-])[\w.-]*\d[\w.-]*/g; // of a query or body, likewise
const ATTEMPT = /(?<=[?&])(attempts?|retry|retries|try|tries)([-_]?(count|number|no))?=\d+(&|$)/gi;
const WRAPPING_MAX = 40; // bytes that an empty body may take in chunks, and compressed
const VALUES_KEPT = 50;
export const PAUSED_FROM = 100; // calls that follow each other sooner belong together, and show no pace

/**
 * @typedef {{ url: string, method: string, postData?: string, headers?: Record<string, string> }} Request
 *
 * @typedef {object} Call
 * @property {string} url
 * @property {string} name such as "POST /api/auth/login"
 * @property {string} pattern the name without its ids, and marked if it is a stream, since that path may be fetched too
 * @property {string} question ... with its query and body, since one path may take all kinds, as with GraphQL
 * @property {string} wording ... and with all digits
 * @property {string[]} values the first words with digits that path, query and body have
 * @property {Map<string, string>} words of its query: the values without a digit
 * @property {boolean} isRelayed it does not go straight to a node
 * @property {string} place the node's name, else host and port
 * @property {string} [node]
 * @property {boolean} isScripted a script asks, not an element
 * @property {boolean} isConditional the script itself names what it has; the browser's cache gives it a 200
 * @property {boolean} isWanted its path may be that of the task's data
 * @property {boolean} isData ... and it goes to a node
 * @property {boolean} isStray a script asks where neither a node nor a service is
 * @property {boolean} isStream
 * @property {boolean} isPart no data, but the page needs it: a picture, font, style or script, or what comes from a
 *     service or from a port that the scenario does not name
 * @property {boolean} isBeacon such a part, of which only the status matters
 * @property {boolean} isPicture
 * @property {boolean} isRecording `<audio>` or `<video>` asks
 * @property {number} begunAt
 * @property {number} bytes of its answer so far
 * @property {boolean} [isFetchedStream] its answer is a stream of events, which the page reads by `fetch`
 * @property {boolean} [isJson] its answer has to be a whole text of JSON
 * @property {boolean} [mustHaveBytes] it is a part whose head does not tell whether it is empty
 * @property {number} [missedSince] of a stream: since when the page had been without it, when it was opened
 * @property {number} [toldAt] when its data were last told of; of a service's stream, when it last had an event
 * @property {boolean} [hasHung] and that was told
 * @property {number} [status]
 * @property {number} [answeredAt] when the head of its answer came
 * @property {number} [headOnWire] its size
 * @property {number} [announced] the length of a body that is not compressed
 * @property {boolean} [mustEnd] its answer is data only once it is whole
 * @property {string} [failure]
 * @property {number} [failedAt]
 */

/** @param {URL} url */
const placeOf = (url) => url.host.replace(/^(127\.0\.0\.1|\[::1\])/, 'localhost');

/** A page may have the addresses of production inside, so it reaches only this machine and the nodes.
 * @param {{ url: string }[]} nodes */
export const hostsWithinReach = (nodes) =>
    [...new Set(['localhost', '127.0.0.1', '::1', ...nodes.map(({ url }) => new URL(url).hostname)])];

/** Did it fail on the way or at its node, and not by the will of the page? @param {Call} call */
export const hasBroken = ({ status = 0, failure }) => status >= 500 || Boolean(failure?.startsWith('net::'));

/** @param {string} path */
export const withoutIds = (path) => path.replace(ID, '/*');

/** The number of an attempt does not make it another request. @param {string} address or its query alone */
export const withoutAttempt = (address) => address.replace(ATTEMPT, '').replace(/[?&]$/, '');

/** Two questions may differ only at the end of a long body. @param {string} text */
const digestOf = (text) => createHash('sha256').update(text).digest('hex');

/** @param {Record<string, string>} headers @param {string} wanted in small letters */
export const headerOf = (headers, wanted) =>
    Object.entries(headers).find(([name]) => name.toLowerCase() === wanted)?.[1];

/** Is the answer whole with its head, and empty? A 304 stands for what the page has, if it has asked for that.
 * @param {Call} call @param {Record<string, string>} headers of the answer */
export const hasNoBody = ({ status = 0, isConditional }, headers) => status === 204 || status === 205 ||
    (status === 304 && !isConditional) || (status < 300 && headerOf(headers, 'content-length') === '0');

/** Of a body that goes into a Blob the browser tells no data, only how much came over the wire.
 * @param {Call} call that is whole @param {number} onWire */
export function lengthOfBody({ name, bytes, announced, headOnWire = Infinity }, onWire) {
    const rest = onWire - headOnWire;
    return bytes > 0 || name.startsWith('HEAD ') ? bytes : announced ?? (rest > WRAPPING_MAX ? rest : 0);
}

/** The browser tells a body that is a Blob only if it is asked. That is worth it unless it may be a large upload.
 * @param {{ hasPostData?: boolean, postData?: string, headers: Record<string, string> }} request */
export function hidesItsQuestion({ hasPostData, postData, headers }) {
    const type = headerOf(headers, 'content-type') ?? '';
    return hasPostData && postData === undefined && /json|graphql|urlencoded|^text\/plain;/i.test(type);
}

/** @type {Map<string, number>} */
const questionNumbers = new Map();

/** The journal knows a question by a number, since a body may hold a password. @param {Call} call */
export function questionNumber({ question }) {
    if (!questionNumbers.has(question)) {
        questionNumbers.set(question, questionNumbers.size + 1);
    }
    return questionNumbers.get(question);
}

/**
 * @param {Request} request @param {string} type as the browser has it
 * @param {number} at @param {import('./tell.mjs').Options} options
 * @param {Set<string>} ofNodes the names of calls that nodes have got
 * @returns {Call}
 */
export function describeCall(request, type, at, { nodes, services, from }, ofNodes) {
    const url = new URL(request.url);
    const node = nodes.find((one) => placeOf(new URL(one.url)) === placeOf(url))?.name;
    const isService = services.some((port) => placeOf(url) === `localhost:${port}`);
    const isWithinReach = hostsWithinReach(nodes).some((host) => [host, `[${host}]`].includes(url.hostname));
    const name = `${request.method} ${url.pathname}`;
    const isStream = type === 'EventSource' || type === 'WebSocket';
    // Pictures often have names of their own.
    const route = withoutIds(type === 'Image' ? name.replace(/[^/]*$/, '*') : name);
    const pattern = isStream ? `${route} (stream)` : route;
    const asked = `${type === 'Image' ? url.pathname : ''}${withoutAttempt(url.search)} ${request.postData ?? ''}`;
    const isScripted = CALLS.has(type);
    const isProbe = PROBE.test(route) && !PROBE.test(`${request.method} ${from ?? ''}`);
    const isWanted = !isProbe && (from ? url.pathname.startsWith(from) : isScripted);
    return {
        url: request.url,
        name,
        pattern,
        question: `${pattern} ${digestOf(asked.replace(VALUE, '*'))}`,
        wording: digestOf(`${name} ${asked} ${isStream}`),
        values: `${url.pathname} ${asked}`.match(VALUE)?.slice(0, VALUES_KEPT) ?? [],
        words: new Map([...url.searchParams].filter(([, value]) => !/\d/.test(value))),
        isRelayed: node === undefined,
        node,
        place: node ?? url.host,
        isScripted,
        isConditional: Object.keys(request.headers ?? {}).some((header) => /^if-/i.test(header)),
        isWanted,
        isData: isWanted && (node !== undefined || (isService && (from !== undefined || ofNodes.has(name)))),
        isStray: isScripted && node === undefined && !isService,
        begunAt: at,
        bytes: 0,
        isPart: from === undefined && isWithinReach && (PARTS.has(type) || (isWanted && node === undefined)),
        isBeacon: type === 'Ping',
        isPicture: type === 'Image',
        isRecording: type === 'Media',
        isStream,
    };
}
