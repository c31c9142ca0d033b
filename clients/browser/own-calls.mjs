// Tells the task's own calls from those that a page makes anyway. A poll brings data although the click has failed. A
// status bar, which asks all nodes in one round, feels every fault and is answered by every node, so it tells neither
// which node the page uses nor that it has failed over. What is learned holds in all tabs, since all have the same page.

/** @typedef {import('./call.mjs').Call} Call */

const ROUND = 250; // as in core/measure/page/spared.c

/** @type {Set<string>} the wordings that were seen in a round */
const askedOfAll = new Set();
/** @type {Set<string> | undefined} the questions that came between the last step and its result every time */
let usualQuestions;
/** @type {Set<string>} those that came in their place, as a retry may that is worded otherwise */
const otherQuestions = new Set();

/** Returns the same call as other nodes got it at that time. @param {Call} call @param {Call[]} calls of its load */
export const restOfRound = (call, calls) => calls.filter((other) => other.wording === call.wording &&
    !other.isRelayed && other.node !== call.node && Math.abs(other.begunAt - call.begunAt) < ROUND);

/** @param {Call} call that has just brought data @param {Call[]} calls of its load */
export function noteRound(call, calls) {
    if (!call.isRelayed && restOfRound(call, calls).some(({ status, failure }) => status && !failure)) {
        askedOfAll.add(call.wording);
    }
}

/** @param {Call} call */
export const isAskedOfAll = (call) => askedOfAll.has(call.wording);

/** @param {{ call: Call }[]} data of the calls that began between the last step of a task and its result */
export function learnOwnCalls(data) {
    const questions = data.map(({ call }) => call.question);
    const common = questions.filter((question) => usualQuestions?.has(question) ?? true);
    if (common.length > 0) {
        usualQuestions = new Set(common);
    } else {
        questions.forEach((question) => otherQuestions.add(question));
    }
}

/** A task may ask all nodes itself. @template {{ call: Call }} T @param {T[]} data */
export function ownData(data) {
    const ofNoRound = (/** @type {T[]} */ some) => some.filter(({ call }) => !isAskedOfAll(call));
    if (usualQuestions === undefined) {
        return ofNoRound(data);
    }
    const asked = data.filter(({ call }) => usualQuestions?.has(call.question) || otherQuestions.has(call.question));
    return ofNoRound(asked).length > 0 ? ofNoRound(asked) : asked;
}

/** Has one of the usual questions among these calls had no data, nor any other in its place? The data of one call do not
 * make a result that takes two. @param {Call[]} calls @param {{ call: Call }[]} data */
export function lacksOwnData(calls, data) {
    const answered = new Set(data.map(({ call }) => call.question));
    return ![...otherQuestions].some((question) => answered.has(question)) &&
        calls.some(({ question }) => usualQuestions?.has(question) && !answered.has(question));
}

/** Does the task wait for that call? Not for a poll, nor for one that has lost a race to another node.
 * @param {Call} call @param {{ call: Call }[]} data since the click */
export const isAwaitedByTask = (call, data) =>
    (usualQuestions === undefined || usualQuestions.has(call.question) || otherQuestions.has(call.question)) &&
    !data.some(({ call: winner }) => winner.wording === call.wording && winner.node !== call.node);
