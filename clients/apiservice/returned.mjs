// What has a caller got, by what the module returned? Where that is no whole answer of a node, an error is thrown.

/**
 * @typedef {import('../common/bascule.mjs').Request} Request
 * @typedef {import('./fetches.mjs').Attempt} Attempt
 * @typedef {{ isResponse: boolean, isUsedUp: boolean, gap: number, leftFor?: string }} Manner
 */

/** The kinds of answers of which the module has handed something on. @type {Set<string>} */
const handedOn = new Set();
/** Those that it has handed on as a `Response` for the caller to read. @type {Set<string>} */
const leftUnread = new Set();
/** Those for whose body it has waited. @type {Set<string>} */
const waitedFor = new Set();
/** How it dealt with the first success of each kind. @type {Map<string, Manner>} */
const firstManners = new Map();

/** @param {Request} order @param {number} status */
const kindOf = ({ method, path }, status) => `${method} ${path.replace(/\d+/g, '')} ${status}`;

/** @param {unknown} value */
function textOf(value) {
    try {
        return typeof value === 'string' ? value : JSON.stringify(value) ?? '';
    } catch {
        return ''; // It refers to itself, and so is no body.
    }
}

/**
 * A status of 200 may be the module's own word, so an earlier success has to show by its body.
 * @param {any} returned
 * @param {Attempt} attempt
 */
function isMadeOf(returned, { status, bytes }) {
    const text = String(bytes).replace(/\s/g, '');
    const isBody = (/** @type {unknown} */ member) => textOf(member).replace(/\s/g, '') === text;
    if (status !== returned?.status) {
        return status >= 400 && text.length > 'false'.length && [returned, returned?.data].some(isBody);
    }
    return status >= 400 || [returned.data, returned.body].some(isBody);
}

/**
 * A failure that the body tells too is the node's word, and is left to the scenario's `right`.
 * @param {any} returned
 * @param {string} body
 */
function tellsOfFailure(returned, body) {
    const { ok, success, status, data } = returned ?? {};
    const error = returned?.error ?? returned?.err;
    /** @type {[unknown, RegExp][]} */
    const signs = [
        [returned === false, /\bfalse\b/],
        [ok === false, /"ok"\s*:\s*false/],
        [success === false, /"success"\s*:\s*false/],
        [status >= 400, new RegExp(`"(status|code)\\w*"\\s*:\\s*"?${Number(status)}\\b`)],
        [status === 0 && data === null, /"(status|code)\w*"\s*:\s*0|\bnull\b|^(undefined)?$/],
        [error, /"err(or\w*)?"\s*:(?!\s*(null|false|""))/],
    ];
    const members = Array.isArray(returned) ? returned.slice(0, 2) : [error];
    return members.some((member) => member instanceof Error) ||
        signs.some(([sign, told]) => sign && !told.test(body));
}

/**
 * Which answer has the module taken apart? It may have kept an earlier one, or dropped the last.
 * @param {any} returned
 * @param {Request} order
 * @param {Attempt[]} attempts
 */
export async function sourceOf(returned, order, attempts) {
    const answered = attempts.filter(({ status }) => status > 0);
    const last = answered.at(-1);
    const isLikeLast = (/** @type {Attempt} */ { status, bytes }) =>
        status !== returned?.status && String(bytes) === String(last?.bytes);
    const source = answered.filter((attempt) => !isLikeLast(attempt) && isMadeOf(returned, attempt)).at(-1) ?? last;
    if (!source) {
        throw new Error('the module returned something although no node had answered');
    }
    const kind = kindOf(order, source.status);
    if (source.bytes) {
        waitedFor.add(kind);
    } else if (source.reading && waitedFor.has(kind)) {
        throw new Error(`the module returned before the answer of ${source.node} was whole`);
    }
    const wasRead = answered.some(({ status, bytes, reading }) => status === source.status && (bytes ?? reading));
    if (!wasRead && source.status < 300 && waitedFor.has(kind) && source.headers?.get('content-length') !== '0') {
        throw new Error(`the module returned without reading the answer of ${source.node}`);
    }
    await source.reading;
    if (source.status < 300 && tellsOfFailure(returned, String(source.bytes))) {
        throw new Error(`the module told of a failure although ${source.node} had answered`);
    }
    if (returned !== undefined && returned !== null) {
        handedOn.add(kind);
    } else if (handedOn.has(kind) && !['', 'null'].includes(String(source.bytes).trim())) {
        throw new Error(`the module returned nothing although ${source.node} had answered`);
    }
    return source;
}

/**
 * Gives nothing for a response that the module has read itself, as it always does.
 * @param {Response} response
 * @param {Request} order
 */
export async function readAsCaller(response, order) {
    if (response.type === 'error') {
        throw new Error('the module returned Response.error()');
    }
    const kind = kindOf(order, response.status);
    if (response.bodyUsed && leftUnread.has(kind)) {
        throw new Error('the module returned a Response whose body it has used up');
    }
    if (response.bodyUsed) {
        return undefined;
    }
    const bytes = Buffer.from(await response.arrayBuffer());
    [handedOn, leftUnread].forEach((kinds) => kinds.add(kind));
    return { status: response.status, headers: response.headers, bytes };
}

/**
 * Callers are written for what the module usually does with a success.
 * @param {unknown} returned
 * @param {string | undefined} leftFor
 * @param {Request} order
 * @param {Pick<Attempt, 'status' | 'bytes'>} answer
 */
export function checkManner(returned, leftFor, order, { status, bytes }) {
    if (status >= 300) {
        return;
    }
    const isPair = Array.isArray(returned) && returned.length === 2;
    const members = isPair || returned?.constructor === Object ? Object.values(returned) : [];
    const manner = {
        isResponse: returned instanceof Response,
        isUsedUp: members.some((member) => member instanceof Response && member.bodyUsed),
        gap: isPair ? returned.findIndex((member) => member === null || member === undefined) : -1,
        leftFor,
    };
    const kind = kindOf(order, status);
    const first = firstManners.get(kind) ?? manner;
    firstManners.set(kind, first);
    if (manner.isResponse !== first.isResponse) {
        throw new Error(`the module returned ${manner.isResponse ? 'a' : 'no'} Response, other than at first`);
    }
    if (manner.isUsedUp && !first.isUsedUp) {
        throw new Error('the module returned a Response whose body it has used up');
    }
    const filling = isPair ? returned[first.gap] : undefined; // as in [data, error]
    if (typeof filling === 'string' && !String(bytes).includes(filling)) {
        throw new Error(`the module told of a failure beside the answer: ${filling}`);
    }
    if (manner.leftFor !== undefined && first.leftFor === undefined) {
        throw new Error(`the module sent the page to ${manner.leftFor}`);
    }
}
