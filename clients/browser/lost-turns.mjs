// Misses a frequent call that loses every other turn or more. Each answer comes before the failures are overdue, so
// nothing is owed. A turn is lost if its attempt breaks, and the next one comes no sooner than it would have anyway.
//
//     lost turns    ·   ·   ·   x   ·   x   x   ·   x   ·
//     retries       ·   ·   ·   x·  x·  x·  x·  x·  x·  x·
import { PAUSED_FROM, hasBroken } from './call.mjs';
import { now, oneLine } from './tell.mjs';

const TIMES_FROM = 3; // so many answers in a row, each after a lost turn
const RETRIED_WITHIN = 0.75; // of the pause
const LATE_FROM = 1.5; // pauses between two answers

/**
 * @typedef {import('./call.mjs').Call} Call
 *
 * @typedef {object} Turns of one question, in this load
 * @property {Call} answered the latest that was
 * @property {Call} [broken] the latest since then
 * @property {number} pause between the latest two answers without a failure in between
 * @property {number} times answers in a row that followed a lost turn
 */

export class LostTurns {
    /** @type {Map<string, Turns>} */ #turns = new Map();

    /** @param {(sign: string, facts: object) => void} note */
    constructor(note) {
        this.note = note;
    }

    forget() {
        this.#turns.clear();
    }

    /** @param {Call} call */
    fail(call) {
        const turns = this.#turns.get(call.question);
        if (turns && hasBroken(call) && call.begunAt > turns.answered.begunAt) {
            turns.broken = call;
        }
    }

    /** @param {Call} call */
    answer(call) {
        const { answered = call, broken, pause = 0, times = 0 } = this.#turns.get(call.question) ?? {};
        const gap = call.begunAt - answered.begunAt;
        if (!broken) {
            this.#turns.set(call.question, { answered: call, pause: gap, times: 0 });
            return;
        }
        const isRetry = call.begunAt < broken.begunAt + RETRIED_WITHIN * pause ||
            (call.wording === broken.wording && call.wording !== answered.wording);
        const isLost = pause >= PAUSED_FROM && gap >= LATE_FROM * pause && !isRetry;
        this.#turns.set(call.question, { answered: call, pause, times: isLost ? times + 1 : 0 });
        if (isLost && times + 1 >= TIMES_FROM) {
            this.note('unanswered', { span: now() - broken.begunAt, text: oneLine(call.pattern), bytes: 0 });
        }
    }
}
