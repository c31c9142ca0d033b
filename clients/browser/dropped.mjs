// Misses the things that a page asks for once, by an id in the path, and drops if that fails. The answer for another
// id does not make them good. But an id may also be that of a session, which a sound page gives up with its node. So
// only a page is meant that drops some again and again, between others that it gets.
import { hasBroken } from './call.mjs';
import { now, oneLine } from './tell.mjs';

const TIMES_FROM = 3;

/** @typedef {import('./call.mjs').Call} Call */

export class Dropped {
    /** @type {WeakSet<Call>} */ #seen = new WeakSet();
    /** @type {Map<string, { times: number, wasAnswered: boolean }>} by pattern, in all loads */ #accounts = new Map();

    /** @param {(sign: string, facts: object) => void} note */
    constructor(note) {
        this.note = note;
    }

    /** @param {Call[]} calls of this load @param {number} until what failed by then has had time for its retry */
    tell(calls, until) {
        for (const call of calls) {
            const { name, pattern, failure, failedAt = call.answeredAt ?? Infinity } = call;
            if (this.#seen.has(call) || !call.isData || call.isStream || name === pattern || failedAt > until) {
                continue;
            }
            this.#seen.add(call);
            const account = this.#accounts.get(pattern) ?? { times: 0, wasAnswered: false };
            this.#accounts.set(pattern, account);
            const isMadeGood = calls.some((other) => other.name === name && (!other.failure ||
                other.begunAt > call.begunAt));
            if (!failure) {
                account.wasAnswered = true;
            } else if (hasBroken(call) && !isMadeGood && account.wasAnswered) {
                account.wasAnswered = false;
                if (++account.times >= TIMES_FROM) {
                    this.note('unanswered', { at: now(), span: now() - failedAt, text: oneLine(pattern), bytes: 0 });
                }
            }
        }
    }
}
