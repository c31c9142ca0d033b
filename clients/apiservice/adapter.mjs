// Drives an API service module of a web application as it is (README.md).
import { Failure, reasonOf, say, serve, tellAnswer } from '../common/bascule.mjs';
import { Beliefs } from './beliefs.mjs';
import { justHeard, prepareGlobals } from './browser.mjs';
import { bundle, environment } from './bundle.mjs';
import { Fetches } from './fetches.mjs';
import { rehearse } from './rehearsal.mjs';
import { checkManner, readAsCaller, sourceOf } from './returned.mjs';
import { DEFAULTS, openService } from './service.mjs';
import { nodeOf, readStatus } from './status.mjs';

/**
 * @typedef {import('../common/bascule.mjs').Node} Node
 * @typedef {import('../common/bascule.mjs').Request} Request
 * @typedef {import('../common/bascule.mjs').Status} Status
 * @typedef {import('../common/bascule.mjs').Stream} Stream
 * @typedef {import('./fetches.mjs').Attempt} Attempt
 */

/** @type {Node[]} */
let nodes;
/** @type {import('./service.mjs').Options} */
let options;
/** @type {Record<string, any>} */
let service;
/** @type {Fetches} */
let fetches;
/** @type {Map<number, any>} */
const streams = new Map();

/** @param {string} url */
const nameOf = (url) => nodeOf(nodes, url)?.name;

/**
 * NAME=VALUE on the command line, for `bascule client-check`; fields.healthy=status=up is one of `fields`.
 * @param {string[]} words
 */
function optionsOf(words) {
    /** @type {Record<string, any>} */
    const given = {};
    for (const word of words) {
        const [path, value] = word.split(/=(.*)/s, 2);
        const [name, inner] = path.split('.', 2);
        if (!(name in DEFAULTS) || value === undefined) {
            throw new Error(`${word}: say NAME=VALUE, with one of the names ${Object.keys(DEFAULTS).join(', ')}`);
        }
        given[name] = inner ? { ...given[name], [inner]: value } : value;
    }
    return given;
}

const written = optionsOf(process.argv.slice(2));

/**
 * @param {Node[]} given
 * @param {Record<string, any>} wanted
 */
async function start(given, wanted) {
    const unknown = Object.keys(wanted).find((name) => !(name in DEFAULTS));
    const chosen = { ...wanted, ...written };
    if (unknown !== undefined) {
        const complaint = `options.${unknown}: the names are ${Object.keys(DEFAULTS).join(', ')}`;
        if (chosen.module === undefined) { // It may be meant to name the module, and the sample would pass for that.
            throw new Error(complaint);
        }
        console.error(`ignored: ${complaint}`);
    }
    nodes = given;
    options = { ...DEFAULTS, ...chosen };
    fetches = new Fetches(globalThis.fetch, nameOf);
    prepareGlobals(fetches);
    process.setSourceMapsEnabled(true);
    const text = await bundle(options.module, { ...environment(nodes), ...options.env });
    const [finding, opened] = await Promise.all([
        rehearse({ text, nodes, options }),
        openService(text, options, chosen),
    ]);
    service = opened;
    return featuresOf(finding);
}

/** @param {import('./rehearsal.mjs').Finding} finding */
function featuresOf(finding) {
    const { poll_ms: pollMs } = options;
    const features = Object.entries({ switch: options.switch, reset: options.reset, streams: options.stream })
        .filter(([, method]) => typeof service[method] === 'function')
        .map(([feature]) => feature);
    if (finding.status) {
        features.push('status');
        if (!finding.hasActive) {
            console.error(`${options.status} names no current node, as far as it is understood (fields.current)`);
        }
    } else if (finding.statusTrouble) {
        console.error(`no feature "status": ${options.status}: ${finding.statusTrouble}`);
    }
    finding.passing.forEach((method) => fetches.passing.add(method));
    if (finding.telemetry && pollMs > 0) {
        features.push('telemetry');
        const readable = finding.status && !finding.statusAsks ? status : undefined;
        const beliefs = new Beliefs({ service, nodes, members: options, fetches, status: readable }, say);
        setImmediate(() => beliefs.look());
        setInterval(() => beliefs.look(), pollMs);
    } else if (pollMs > 0) {
        console.error('no feature "telemetry": a node refused all connections, and nothing told that it had failed. '
            + 'Name the method that marks a node (option mark), or the member that holds the marks (option marks).');
    }
    return features;
}

/** @param {Request} order */
async function request(order) {
    const { method, path, headers, body } = order;
    /** @type {Attempt[]} */
    const attempts = [];
    /** @type {import('./fetches.mjs').Caller} */
    const caller = { path, method, requestId: headers['X-Request-Id'], attempts };
    const lastAnswered = () => attempts.filter(({ status }) => status > 0).at(-1);
    /** @param {Pick<Attempt, 'status' | 'headers' | 'bytes'>} answer */
    const tell = (answer) => ({
        ...tellAnswer(answer, order), attempts: attempts.length, node: lastAnswered()?.node,
    });
    /** @type {any} */
    let returned;
    let own;
    try {
        returned = await fetches.serve(caller, () => service[options.request](path, { method, headers, body }));
        if (returned instanceof Error) {
            throw returned;
        }
        own = returned instanceof Response ? await readAsCaller(returned, order) : undefined;
    } catch (error) {
        const last = attempts.at(-1);
        if (last && last.status >= 400) { // it turns an answer into an exception
            return tell(last);
        }
        throw new Failure(reasonOf(error), attempts.length);
    } finally {
        caller.hasReturned = true;
    }
    if (fetches.leftFor !== undefined) { // The caller who caused that has returned, so this one fails.
        const to = fetches.leftFor;
        fetches.leftFor = undefined;
        throw new Failure(`the module sent the page to ${to} after a failover`, attempts.length);
    }
    const answer = own ?? await sourceOf(returned, order, attempts);
    checkManner(returned, caller.leftFor, order, answer);
    return tell(answer);
}

/** @type {Promise<Status> | undefined} */
let underWay;

/** Asked once a second, and it may take longer where the module asks its nodes. */
function status() {
    underWay ??= fetches
        .serve(undefined, async () => readStatus(await service[options.status](), nodes, options.fields))
        .finally(() => {
            underWay = undefined;
        });
    return underWay;
}

/** @param {string} name */
async function switchTo(name) {
    const index = nodes.findIndex((node) => node.name === name);
    /** @type {Record<string, unknown>} */
    const words = { index, name, url: nodes[index].url };
    if ((await service[options.switch](words[options.switch_by])) === false) {
        throw new Error(`${options.switch} returned false`);
    }
}

/**
 * A node may count ids for itself, so they stand in only where the data has no number.
 * @param {MessageEvent} event
 */
function numberOf({ data, lastEventId }) {
    try {
        const { event } = JSON.parse(data);
        return Number.isSafeInteger(event) ? String(event) : lastEventId;
    } catch {
        return lastEventId;
    }
}

/**
 * The method returns an EventSource.
 * @param {Stream} order
 */
function stream({ id, path, kind }) {
    if (kind !== 'sse') {
        say({ ev: 'closed', id, why: 'only sse' });
        return;
    }
    const source = service[options.stream](path);
    streams.set(id, source);
    // A module may hand on the events of another source, whose `onmessage` is called before any listener.
    source.addEventListener('message', (/** @type {MessageEvent} */ event) => queueMicrotask(() => {
        const node = nameOf(justHeard.get(event.data) ?? source.url);
        say({ ev: 'event', id, event: numberOf(event), node });
    }));
    source.addEventListener('error', () => {
        if (source.readyState === 2 && streams.delete(id)) {
            say({ ev: 'closed', id, why: 'EventSource gave up' });
        }
    });
}

/** @param {number} id */
function close(id) {
    streams.get(id)?.close();
    streams.delete(id);
}

serve({ start, request, status, switch: switchTo, reset: () => service[options.reset](), stream, close });
