// Knows the calls that a page puts to all nodes in one round, as a status bar does. They feel every fault and are
// answered by every node, so they tell neither which node the page uses nor that it has failed over.

/** @typedef {import('./call.mjs').Call} Call */

const ROUND = 250; // as in core/measure/page/spared.c

/** @type {Set<string>} in all tabs and loads, since all have the same page */
const wordings = new Set();

/** @param {Call} call that has just brought data @param {Call[]} calls of its load */
export function noteRound(call, calls) {
    if (!call.isRelayed && calls.some((other) => other.wording === call.wording && !other.isRelayed &&
        other.node !== call.node && other.status && !other.failure && Math.abs(other.begunAt - call.begunAt) < ROUND)) {
        wordings.add(call.wording);
    }
}

/** @param {Call} call */
export const isAskedOfAll = (call) => wordings.has(call.wording);
