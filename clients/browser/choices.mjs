// Does a page keep to the node that it chose when it was loaded? One that draws its node may have lain open at another
// than the one that a fault hit, and then nobody has seen it leave a node.
import { isAskedOfAll, ownData, restOfRound } from './own-calls.mjs';

/** @typedef {import('./call.mjs').Call} Call */

let hasAnyChosenAnew = false; // in any tab, since all have the same page

/** A page that was once seen to choose anew keeps to no node. */
export const mayKeepToItsNode = () => !hasAnyChosenAnew;

/** Looks at a load whose task is done. Returns the node that it asked beforehand and had its data from, if it did.
 * @param {import('./network.mjs').Network} network */
export function noteChoice({ calls, data }) {
    const last = ownData(data).at(-1)?.call;
    if (last === undefined || last.isRelayed) {
        return undefined;
    }
    const earlier = calls.filter((call) => !call.isRelayed && call.begunAt < last.begunAt);
    const answered = earlier.filter(({ status, failure }) => status && !failure);
    if (answered.length === 0) {
        return undefined;
    }
    const hasFailed = (/** @type {Call} */ call) => call.isData && call.failure && !isAskedOfAll(call);
    const hasLeft = (/** @type {Call} */ call) => hasFailed(call) && call.node !== last.node &&
        answered.some(({ node, begunAt }) => node === call.node && begunAt < call.begunAt);
    hasAnyChosenAnew ||= earlier.some(hasLeft) || earlier.every(({ node }) => node !== last.node);
    // One that has asked a dead node, and then another one the same, was seen to fail over.
    const wasRetried = (/** @type {Call} */ call) => hasFailed(call) && data.some(({ call: retry }) =>
        retry.wording === call.wording && retry.node !== call.node && retry.begunAt > call.begunAt);
    const hasRaced = isAskedOfAll(last) && restOfRound(last, calls).length > 0;
    return hasRaced || calls.some(wasRetried) ? undefined : last.node;
}
