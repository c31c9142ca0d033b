// Misses the calls that fail without ever having had an answer: a long poll that was still waiting, an autosave or a
// lazy script that is first due under the fault. Nobody knows how long they take, so an attempt under way may do.
import { hasBroken, questionNumber } from './call.mjs';
import { now, oneLine } from './tell.mjs';

/** @typedef {import('./call.mjs').Call} Call */

export class NeverAnswered {
    /** @type {Map<string, { call: Call, since: number }>} by pattern, in all loads */ #failing = new Map();
    /** @type {Set<string>} Once is enough, and a call that fails in any case must not come to look new. */
    #told = new Set();

    /** @param {import('./owed.mjs').Owed} owed @param {(sign: string, facts: object) => void} note */
    constructor(owed, note) {
        this.owed = owed;
        this.note = note;
    }

    /** @param {Call} call that has ended before its time, other than because the page moved on */
    add(call) {
        const { pattern, isData, isPart, status, failedAt = now() } = call;
        if ((isData || isPart) && (!status || hasBroken(call)) && !this.#told.has(pattern) &&
            !this.#failing.has(pattern)) {
            this.#failing.set(pattern, { call, since: failedAt });
        }
    }

    /** @param {Call[]} underWay when the page is left, so that nobody learns what would have become of them */
    forget(underWay) {
        underWay.forEach(({ pattern }) => this.#failing.delete(pattern));
    }

    /** @param {Call[]} underWay @param {number} until what failed by then has had time for its retry */
    tell(underWay, until) {
        for (const [pattern, { call, since }] of this.#failing) {
            if (this.owed.knows(call)) {
                this.#failing.delete(pattern);
            } else if (since < until && !underWay.some((other) => other.pattern === pattern)) {
                this.#failing.delete(pattern);
                this.#told.add(pattern);
                const [text, question] = [oneLine(pattern), questionNumber(call)];
                this.note('unanswered', { span: now() - since, text, bytes: 0, question });
            }
        }
    }
}
