// What a module tells of its nodes, in whatever shape, as nodes with a state each. Asks nobody.

/**
 * @typedef {import('../common/bascule.mjs').Node} Node
 * @typedef {import('../common/bascule.mjs').State} State
 * @typedef {import('../common/bascule.mjs').Status} Status
 * @typedef {[Node, any]} Entry a node, and what is told of it
 *
 * Where things stand that are not recognised: PATH, or PATH=VALUE for "it has this value".
 * @typedef {{ nodes?: string, url?: string, healthy?: string, current?: string, latency_ms?: string }} Fields
 */

/** @type {[State, string][]} */
const WORDS = [
    ['healthy', 'healthy up ok okay alive live available online reachable good green pass passed passing running '
        + 'ready active standby connected success'],
    ['failed', 'failed unhealthy failing failure fail down dead error unavailable offline unreachable bad red '
        + 'critical disconnected ejected broken marked'],
    ['probing', 'probing checking testing halfopen recovering suspect degraded warning yellow pending unknown'],
];
const STATE = /^(status|state|health|condition)$/;
const CURRENT = /^(is)?(current|active|selected|preferred)(node|server|backend|endpoint)?(index|url|name|id)?$/;
const IDENTITY = /^(index|id|name|key|node|server)(id|index|name)?$/;
const LATENCY = /^(latency|response|responsetime|ping)(ms)?$/;

/** Names are written in many ways. @param {unknown} word */
const plain = (word) => String(word).toLowerCase().replaceAll(/[^a-z0-9]/g, '');
/** @param {unknown} value @returns {value is Record<string, any>} */
const isObject = (value) => typeof value === 'object' && value !== null;
/** @param {any} value @param {string} path */
const at = (value, path) => path.split('.').reduce((inner, key) => inner?.[key], value);

/** @param {unknown} told @returns {[unknown, any][]} */
function pairsOf(told) {
    return told instanceof Map ? [...told] : isObject(told) ? Object.entries(told) : [];
}

/**
 * @param {any} value
 * @param {string} field
 */
function fits(value, field) {
    const [path, wanted] = field.split(/=(.*)/s, 2);
    return wanted === undefined ? Boolean(at(value, path)) : wanted.split('|').includes(String(at(value, path)));
}

/** Whatever the scheme and the path. @param {unknown} text @param {Node} node */
function hasAddress(text, { url }) {
    const address = url.slice(url.indexOf('//') + 2);
    const end = typeof text === 'string' && text.includes(address) ? text.indexOf(address) + address.length : -1;
    return end >= 0 && !/^\w/.test(String(text).slice(end)); // 8080 is not in 80800
}

/**
 * Which node is meant by an index, a url or part of it, a name, or by an object that has one of them.
 * @param {Node[]} nodes
 * @param {unknown} word
 * @returns {Node | undefined}
 */
export function nodeOf(nodes, word) {
    if (isObject(word)) {
        const named = pairsOf(word).filter(([key]) => IDENTITY.test(plain(key)));
        return nodes.find((node) => pairsOf(word).some(([, value]) => hasAddress(value, node)))
            ?? named.map(([, value]) => (isObject(value) ? undefined : nodeOf(nodes, value))).find(Boolean);
    }
    return nodes.find((node) => hasAddress(word, node))
        ?? nodes.find((node, index) => word === index || word === String(index) || plain(word) === plain(node.name));
}

/** @param {string} word @returns {State | undefined} */
const meaningOf = (word) => WORDS.find(([, words]) => words.split(' ').includes(plain(word)))?.[0];

/**
 * Of a word, of a boolean for "it is well", or of an object that has one of them.
 * @param {unknown} told
 * @returns {State | undefined}
 */
function stateOf(told) {
    if (typeof told === 'boolean') {
        return told ? 'healthy' : 'failed';
    }
    if (typeof told === 'string') {
        return meaningOf(told);
    }
    for (const [key, value] of pairsOf(told)) {
        const name = plain(key).replace(/^(is|has)/, '');
        const meaning = typeof value === 'boolean' && !CURRENT.test(name) ? meaningOf(name) : undefined;
        if (meaning) {
            return value === (meaning === 'healthy') ? 'healthy' : 'failed';
        }
        const state = STATE.test(name) ? stateOf(value) : undefined;
        if (state) {
            return state;
        }
    }
    return undefined;
}

/**
 * A list that has each node, if only by its place.
 * @param {any[]} told
 * @param {Node[]} nodes
 * @param {string} [url]
 * @returns {Entry[] | undefined}
 */
function entriesOfList(told, nodes, url) {
    const entries = nodes.map((node) => told.find((entry) => nodeOf(nodes, url ? at(entry, url) : entry) === node));
    const all = entries.includes(undefined) ? told : entries;
    return all.length === nodes.length ? nodes.map((node, index) => [node, all[index]]) : undefined;
}

/**
 * An object or a Map by node.
 * @param {unknown} told
 * @param {Node[]} nodes
 * @returns {Entry[] | undefined}
 */
function entriesByNode(told, nodes) {
    const pairs = pairsOf(told);
    const entries = nodes.map((node) => pairs.find(([key]) => nodeOf(nodes, key) === node));
    return entries.includes(undefined) ? undefined : nodes.map((node, index) => [node, entries[index]?.[1]]);
}

/**
 * An object that lists nodes by state: { failed: [1] }. One that is in none of the lists is in the other state.
 * @param {unknown} told
 * @param {Node[]} nodes
 * @returns {Entry[] | undefined}
 */
function entriesByState(told, nodes) {
    const lists = pairsOf(told)
        .map(([key, list]) => ({ state: meaningOf(plain(key).replace(/(nodes|servers|urls)$/, '')), list }))
        .filter(({ state, list }) => state && (Array.isArray(list) || list instanceof Set));
    const other = lists.some(({ state }) => state === 'failed') ? 'healthy' : 'failed';
    /** @param {Node} node */
    const listed = (node) => lists.find(({ list }) => [...list].some((word) => nodeOf(nodes, word) === node));
    return lists.length === 0 ? undefined : nodes.map((node) => [node, listed(node)?.state ?? other]);
}

/**
 * @param {unknown} told
 * @param {Node[]} nodes
 * @param {Fields} fields
 * @returns {Entry[] | undefined}
 */
function entriesOf(told, nodes, fields) {
    if (Array.isArray(told)) {
        return entriesOfList(told, nodes, fields.url);
    }
    return entriesByState(told, nodes) ?? entriesByNode(told, nodes)
        ?? pairsOf(told).map(([, inner]) => entriesOf(inner, nodes, fields)).find(Boolean);
}

/**
 * What stands beside the nodes: { currentNode: 1, nodes }.
 * @param {unknown} told
 * @param {Node[]} nodes
 * @returns {Node | undefined}
 */
function namedCurrent(told, nodes) {
    const pairs = Array.isArray(told) ? [] : pairsOf(told);
    const named = pairs.filter(([key]) => CURRENT.test(plain(key))).map(([, word]) => nodeOf(nodes, word));
    return [...named, ...pairs.map(([, inner]) => namedCurrent(inner, nodes))].find(Boolean);
}

/**
 * @param {unknown} told
 * @param {Entry[]} entries
 * @param {Node[]} nodes
 * @param {string} [field]
 */
function currentOf(told, entries, nodes, field) {
    if (field) {
        return entries.find(([, entry]) => fits(entry, field))?.[0] ?? nodeOf(nodes, at(told, field));
    }
    const saying = entries.filter(([, entry]) =>
        pairsOf(entry).some(([key, value]) => value === true && CURRENT.test(plain(key))));
    return saying.length === 1 ? saying[0][0] : namedCurrent(told, nodes);
}

/**
 * @param {unknown} told
 * @param {Node[]} nodes
 * @param {Fields} [fields]
 * @returns {Status}
 */
export function readStatus(told, nodes, fields = {}) {
    const entries = entriesOf(fields.nodes ? at(told, fields.nodes) : told, nodes, fields);
    if (!entries) {
        throw new Error('it does not tell of each node (fields.nodes and fields.url say where)');
    }
    return {
        active: currentOf(told, entries, nodes, fields.current)?.name,
        nodes: entries.map(([{ name }, entry]) => {
            const state = fields.healthy ? stateOf(fits(entry, fields.healthy)) : stateOf(entry);
            const latency = fields.latency_ms
                ? at(entry, fields.latency_ms)
                : pairsOf(entry).find(([key]) => LATENCY.test(plain(key)))?.[1];
            if (!state) {
                throw new Error(`it is not clear what is well in ${JSON.stringify(entry)} (fields.healthy says it)`);
            }
            return { name, state, latency_ms: typeof latency === 'number' && latency >= 0 ? latency : null };
        }),
    };
}
