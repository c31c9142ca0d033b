// Keeps account of what a page has had before and now has to do without: an answer, a picture, an open stream.
// A page that looks well meanwhile is not.
import { now, oneLine } from './tell.mjs';

const LEFT_WITHIN = 200; // a page that gives a call up so soon has moved on
const POLLED_FROM = 3; // so many answers in quick succession

/** @typedef {import('./network.mjs').Call} Call */

export class Owed {
    /** @type {Map<string, number>} The patterns and questions that were answered in any load, and how soon at best. */
    #answered = new Map();
    /** @type {Map<string, { since: number, call: Call, hasFailed?: boolean }>} Those of them that are missing. */
    #missing = new Map();
    /** @type {Map<string, { at: number, count: number }>} The latest row of answers to each pattern. */
    #rows = new Map();

    /** @param {number} allowed @param {(sign: string, facts: object) => void} note */
    constructor(allowed, note) {
        this.allowed = allowed;
        this.note = note;
    }

    forget() {
        this.#missing.clear();
        this.#rows.clear();
    }

    /** From now on an answer to that call is owed. @param {Call} call */
    learn({ pattern, question, begunAt }) {
        for (const key of [pattern, question]) {
            this.#answered.set(key, Math.min(this.#answered.get(key) ?? Infinity, now() - begunAt));
        }
        const row = this.#rows.get(pattern);
        this.#rows.set(pattern, { at: now(), count: row && now() < row.at + this.allowed ? row.count + 1 : 1 });
    }

    /** @param {Call} call */
    knows({ pattern }) {
        return this.#answered.has(pattern);
    }

    /** @param {Call} call @param {number} since */
    miss(call, since) {
        const known = [call.question, call.pattern].find((key) => this.#answered.has(key));
        if (known !== undefined) { // A new attempt may only be late, and the wait goes on.
            this.#missing.set(known, { since: this.#missing.get(known)?.since ?? since, call });
        }
    }

    /** @param {Call} call */
    settle({ pattern, question }) {
        this.#missing.delete(pattern);
        this.#missing.delete(question);
    }

    /** It is not only late. @param {Call} call */
    fail({ pattern, question }) {
        const missing = this.#missing.get(question) ?? this.#missing.get(pattern);
        if (missing) {
            missing.hasFailed = true;
        }
    }

    /** Since when the page has been without it, if it is. @param {Call} call */
    since({ pattern, question }) {
        return (this.#missing.get(question) ?? this.#missing.get(pattern))?.since;
    }

    /** @param {Call} call @param {number} at */
    giveUp(call, at) {
        if (at < (this.since(call) ?? -Infinity) + LEFT_WITHIN && at < call.begunAt + LEFT_WITHIN) {
            this.settle(call);
        }
    }

    /** Tells of what the page has done without for too long; a stream, or what it polls, is missed until it is
     * back. Returns whether something that was missing before that time may still come. @param {number} before */
    tell(before) {
        for (const [key, { since, call, hasFailed }] of this.#missing) {
            const usual = hasFailed ? 0 : this.#answered.get(key) ?? 0; // a long poll takes its time
            if (now() > since + usual + this.allowed) {
                const bytes = hasFailed ? 0 : undefined;
                this.note('unanswered', { at: now(), span: now() - since, text: oneLine(call.pattern), bytes });
                if (call.isStream || call.isFetchedStream || (this.#rows.get(call.pattern)?.count ?? 0) >= POLLED_FROM) {
                    this.#missing.set(key, { since: now(), call, hasFailed });
                } else {
                    this.#missing.delete(key);
                }
            }
        }
        return [...this.#missing.values()].some(({ since }) => since < before);
    }
}
