// Misses a call of a batch whose ids are new each time, such as the rows of a feed. A retry may have another id too, as
// with a time stamp. But it makes the batch longer than it always is.
import { hasBroken } from './call.mjs';
import { now, oneLine } from './tell.mjs';

const FOLLOWS_WITHIN = 200; // later calls are the turns of a poll
const TIMES_FROM = 2;

/** @typedef {import('./call.mjs').Call} Call */

/** @param {Call[]} calls */
const isBatch = (calls) => calls.length > 1 && calls.slice(1).every(({ begunAt }, index) =>
    begunAt < (calls[index].failedAt ?? calls[index].answeredAt ?? Infinity) + FOLLOWS_WITHIN);

export class Batches {
    /** @type {Map<string, { lengths: number[], times: number }>} by question, in all loads */ #accounts = new Map();

    /** @param {(sign: string, facts: object) => void} note */
    constructor(note) {
        this.note = note;
    }

    /** @param {Call[]} calls of a load that is over */
    tell(calls) {
        const asked = calls.filter(({ isData, isStream }) => isData && !isStream);
        for (const question of new Set(asked.map((call) => call.question))) {
            const batch = asked.filter((call) => call.question === question);
            const account = this.#accounts.get(question) ?? { lengths: [], times: 0 };
            this.#accounts.set(question, account);
            const good = batch.filter(({ failure }) => !failure);
            if (good.length === batch.length) {
                account.lengths.push(isBatch(batch) ? batch.length : 0);
                continue;
            }
            const isAsLong = account.lengths.length > 1 && account.lengths.every((length) => length === batch.length);
            const lost = batch.find((call) => hasBroken(call) && !good.some(({ wording }) => wording === call.wording));
            if (lost && good.length > 0 && isAsLong && isBatch(batch) && ++account.times >= TIMES_FROM) {
                const span = now() - (lost.failedAt ?? lost.begunAt);
                this.note('unanswered', { span, text: oneLine(lost.pattern), bytes: 0 });
            }
        }
    }
}
