// Keeps account of what a page has had before and now has to do without: an answer, a picture, an open stream.
// A page that looks well meanwhile is not.
import { PAUSED_FROM, questionNumber } from './call.mjs';
import { now, oneLine } from './tell.mjs';

const LEFT_WITHIN = 200; // a page that gives a call up so soon has moved on ...
const LEFT_IN_A_ROW = 2; // ... unless it does so more often than that, without any answer in between
const HANDED_OVER_WITHIN = 2000; // a page that closes a stream so soon after it opened another has changed over
const REFUSED_FROM = 3; // so many 4xx in a row are no chance
const POLLED_FROM = 3; // so many answers in quick succession

/**
 * @typedef {import('./call.mjs').Call} Call
 *
 * @typedef {object} Habit what is known of the calls of one pattern, in all loads
 * @property {Map<string, number>} quickest answer to the pattern, and to each question with and without its ids
 * @property {boolean} isStream
 * @property {Set<string>} sideBySide the wordings of its streams, else the places, that served before any was lost
 * @property {Set<string>} topics the keys of the query by whose words streams differed that were open together
 * @property {boolean} hasLost
 * @property {number} pause the longest between two answers in one load, before any was lost
 * @property {Map<string, number>} left how often each question was given up since the last answer
 * @property {Map<string, Slot[]>} slots of each question
 *
 * @typedef {object} Slot a place of a question where digits stand
 * @property {Set<string>} seen
 * @property {string} latest
 * @property {boolean} isId an earlier value came again, as that of a clock or a cursor does not
 *
 * @typedef {object} Debt
 * @property {Call} first the call that was missed
 * @property {Call} call the latest attempt
 * @property {number} since
 * @property {boolean} isExact only the same question makes it good
 * @property {boolean} [hasFailed] it is not only late
 */

/** @param {Call} one @param {Call} other @param {string} key */
const differIn = (one, other, key) =>
    one.words.has(key) && other.words.has(key) && one.words.get(key) !== other.words.get(key);

/** @param {Habit} habit @param {Call} call */
const variantOf = (habit, call) => (habit.isStream ? call.wording : call.place);

export class Owed {
    /** @type {Map<string, Habit>} */ #habits = new Map();
    /** @type {Set<Debt>} */ #debts = new Set();
    /** @type {WeakSet<Call>} */ #learned = new WeakSet();
    /** @type {WeakSet<Call>} A stream makes one debt good at most ... */ #settlers = new WeakSet();
    /** @type {WeakSet<Call>} ... and takes the place of one stream that had served. */ #heirs = new WeakSet();
    /** @type {Map<string, { at: number, count: number }>} The latest row of answers to each pattern. */
    #rows = new Map();
    /** @type {Map<string, number>} The refusals in a row of each call with ids that had been answered well. */
    #refusals = new Map();
    /** @type {Map<string, Debt>} What was told as missing, and has had no good answer in any load since. */
    #told = new Map();

    /** @param {import('./tell.mjs').Options} options @param {(sign: string, facts: object) => void} note */
    constructor({ allowed, changes, every }, note) {
        this.allowed = allowed;
        this.slow = changes === undefined ? allowed : allowed - every;
        this.note = note;
    }

    forget() {
        this.#debts.clear();
        this.#rows.clear();
    }

    /** @param {Call} call */
    knows({ pattern }) {
        return this.#habits.has(pattern);
    }

    /** From now on an answer to that call is owed. @param {Call} call */
    learn(call) {
        if (this.#learned.has(call)) {
            return;
        }
        this.#learned.add(call);
        const { pattern, question, values, begunAt, isStream, isFetchedStream = false } = call;
        const habit = this.#habits.get(pattern) ?? {
            quickest: new Map(),
            isStream: isStream || isFetchedStream,
            sideBySide: new Set(),
            topics: new Set(),
            hasLost: false,
            pause: 0,
            left: new Map(),
            slots: new Map(),
        };
        this.#habits.set(pattern, habit);
        const slots = habit.slots.get(question) ?? [];
        habit.slots.set(question, slots);
        values.forEach((value, index) => {
            const { seen = new Set(), latest = value, isId = false } = slots[index] ?? {};
            slots[index] = { isId: isId || (value !== latest && seen.has(value)), seen: seen.add(value), latest: value };
        });
        for (const key of [pattern, question, this.#keyOf(call)]) {
            habit.quickest.set(key, Math.min(habit.quickest.get(key) ?? Infinity, now() - begunAt));
        }
        // A question that never had an answer, such as half a word in a search, has given way to this one.
        [...habit.left.keys()].filter((key) => key === this.#keyOf(call) || !habit.quickest.has(key))
            .forEach((key) => habit.left.delete(key));
        if (!habit.hasLost) {
            habit.sideBySide.add(variantOf(habit, call));
        }
        const row = this.#rows.get(pattern);
        habit.pause = row && !habit.hasLost ? Math.max(habit.pause, now() - row.at) : habit.pause;
        this.#rows.set(pattern, { at: now(), count: row && now() < row.at + this.allowed ? row.count + 1 : 1 });
    }

    /** @param {Call} call */
    takeForStream({ pattern }) {
        const habit = this.#habits.get(pattern);
        if (habit) {
            habit.isStream = true;
        }
    }

    /** @param {Call} stream that has just been answered @param {Call[]} serving the calls that are open and answered */
    tellApart(stream, serving) {
        const habit = this.#habits.get(stream.pattern);
        const beside = serving.filter(({ pattern }) => habit?.isStream && pattern === stream.pattern);
        [...stream.words.keys()].filter((key) => beside.some((other) => differIn(other, stream, key)))
            .forEach((key) => habit?.topics.add(key));
    }

    /** A stream may resume with another query, and the next picture may come from another node. But what the page
     * had side by side with a call is no substitute for it. @param {Call} other @param {Call} call */
    #mayReplace(other, call) {
        const habit = this.#habits.get(call.pattern);
        if (!habit || other.pattern !== call.pattern || [...habit.topics].some((key) => differIn(other, call, key))) {
            return false;
        }
        const variants = [other, call].map((one) => variantOf(habit, one));
        return variants[0] === variants[1] || !variants.every((variant) => habit.sideBySide.has(variant));
    }

    /** What the call has in common with its retries. @param {Call} call */
    #keyOf({ pattern, question, wording, values }) {
        const habit = this.#habits.get(pattern);
        const ids = values.filter((_, index) => habit?.slots.get(question)?.[index]?.isId);
        return habit?.isStream ? wording : [question, ...ids].join(' ');
    }

    /** @param {Call} call */
    #isExact(call) {
        const habit = this.#habits.get(call.pattern);
        return habit !== undefined && !habit.isStream && habit.quickest.has(this.#keyOf(call));
    }

    /** @param {Call} call */
    #askedAgain(call) {
        const key = this.#keyOf(call);
        return [...this.#debts].filter((debt) => this.#keyOf(debt.call) === key || this.#keyOf(debt.first) === key);
    }

    /** The likeliest first: what differs only in digits, and what was lost last. @param {Call} call */
    #replaced(call) {
        const isAlike = (/** @type {Debt} */ debt) => Number(debt.first.question === call.question);
        return [...this.#debts].filter((debt) => !debt.isExact && this.#mayReplace(call, debt.first))
            .reverse().sort((one, other) => isAlike(other) - isAlike(one));
    }

    /** The debt that this call is an attempt at. @param {Call} call @returns {Debt | undefined} */
    #find(call) {
        return this.#askedAgain(call)[0] ?? (this.#isExact(call) ? undefined : this.#replaced(call)[0]);
    }

    /** A new attempt may only be late, and the wait goes on. @param {Call} call @param {number} since */
    miss(call, since) {
        const debt = this.#find(call);
        if (debt) {
            Object.assign(debt, { call, hasFailed: false });
        } else if (this.#habits.has(call.pattern)) {
            this.#debts.add({ first: call, call, since, isExact: this.#isExact(call) });
        }
    }

    /** A stream that had served has ended. Whatever else is missing, so is this one, unless a later one has taken its
     * place. @param {Call} call @param {number} since @param {Call[]} open @param {boolean} isGivenUp */
    missStream(call, since, open, isGivenUp) {
        const isHandedOver = (/** @type {Call} */ other) => isGivenUp && other.pattern === call.pattern &&
            other.begunAt > Math.max(call.answeredAt ?? Infinity, since - HANDED_OVER_WITHIN);
        const heir = open.find((other) => other.wording === call.wording || (other.begunAt > call.begunAt &&
            !this.#heirs.has(other) && (this.#mayReplace(other, call) || isHandedOver(other))));
        if (heir) {
            this.#heirs.add(heir);
            const topics = this.#habits.get(call.pattern)?.topics;
            topics?.forEach((key) => differIn(heir, call, key) && topics.delete(key)); // It was none after all.
        } else if (this.#askedAgain(call).length > 0 || !this.#learned.has(call)) {
            this.miss(call, since);
        } else {
            this.#debts.add({ first: call, call, since, isExact: this.#isExact(call) });
        }
    }

    /** @param {Call} call */
    settle(call) {
        const own = this.#askedAgain(call);
        const isSpent = own.length > 0 || this.#settlers.has(call);
        const habit = this.#habits.get(call.pattern);
        const room = habit?.isStream ? Number(!isSpent) : Infinity;
        // A page may try its first node again while its only such stream goes on from another.
        const trials = this.#replaced(call).filter(({ first }) => habit?.sideBySide.size === 1 &&
            first.isStream && first.question === call.question && !this.#learned.has(first));
        this.#settlers.add(call);
        this.#makeGood(call);
        for (const debt of [...own, ...this.#replaced(call).slice(0, room), ...trials]) {
            this.#debts.delete(debt);
            if (debt.first !== call && this.#learned.has(debt.first)) {
                this.#heirs.add(call);
            }
        }
    }

    /** The call has ended before its time, in whatever way. @param {Call} call @param {boolean} isFailure */
    lose(call, isFailure) {
        const [habit, debt] = [this.#habits.get(call.pattern), this.#find(call)];
        if (habit) {
            habit.hasLost = true;
        }
        if (debt && isFailure) {
            debt.hasFailed = true;
        }
    }

    /** A 4xx is an answer, and others judge their share. But one id that always gets it hides among those that take
     * turns with it. Returns whether this is such a one. @param {Call} call @param {boolean} isRefused */
    countRefusal(call, isRefused) {
        const key = this.#keyOf(call);
        const before = this.#refusals.get(key);
        if (key === call.question || (isRefused && before === undefined)) {
            return false;
        }
        const count = isRefused ? (before ?? 0) + 1 : 0;
        this.#refusals.set(key, count);
        return count >= REFUSED_FROM;
    }

    /** Since when the page has been without it, if it is. @param {Call} call */
    since(call) {
        return this.#find(call)?.since;
    }

    /** Tells for how long this very call was missed. A head is too little for that, since what follows it may be of no
     * use. @param {Call} call that is settled */
    #makeGood(call) {
        const { status = Infinity, pattern } = call;
        if (call.failure || (status >= 300 && status !== 304)) {
            return;
        }
        for (const [key, { since, isExact, call: missed }] of this.#told) {
            if (missed.pattern === pattern && (!isExact || this.#keyOf(missed) === this.#keyOf(call))) {
                this.#told.delete(key);
                this.note('accepted', { span: now() - since, text: oneLine(pattern), question: questionNumber(call) });
            }
        }
    }

    /** @param {Call} call @param {number} at */
    giveUp(call, at) {
        const debt = this.#find(call);
        const left = this.#habits.get(call.pattern)?.left;
        const times = (left?.get(this.#keyOf(call)) ?? 0) + 1;
        left?.set(this.#keyOf(call), times);
        // The page may have asked again already.
        if (debt?.call === call && at < Math.min(debt.since, call.begunAt) + LEFT_WITHIN && times <= LEFT_IN_A_ROW) {
            this.settle(call);
        }
    }

    /** A call that comes more often than the figure changes has its next turn sooner. @param {Habit} [habit] */
    #patienceWith(habit) {
        return habit && !habit.isStream && habit.pause >= PAUSED_FROM
            ? Math.min(this.allowed, this.slow + habit.pause) : this.allowed;
    }

    /** Tells of what the page has done without for too long; a stream, or what it polls, is missed until it is
     * back. Returns whether something that was missing before that time may still come. @param {number} before */
    tell(before) {
        for (const debt of this.#debts) {
            const { since, call: { pattern, question }, isExact, hasFailed } = debt;
            const habit = this.#habits.get(pattern);
            // A long poll takes its time.
            const usual = hasFailed ? 0 : habit?.quickest.get(isExact ? question : pattern) ?? 0;
            if (now() > since + usual + this.#patienceWith(habit)) {
                const bytes = hasFailed ? 0 : undefined;
                // The journal has no heads of parts and streams, so a number marks those of which one absence is
                // enough. A rare picture gets none, since a page may load it again under any address.
                const { isPart, isStream, isBeacon, isPicture } = debt.call;
                const isPolled = (this.#rows.get(pattern)?.count ?? 0) >= POLLED_FROM;
                const isOnceEnough = (isPart || isStream) && (isPolled || (!isBeacon && !isPicture));
                const number = isOnceEnough ? questionNumber(debt.call) : undefined;
                this.note('unanswered', { span: now() - since, text: oneLine(pattern), bytes, question: number });
                this.#told.set(isExact ? this.#keyOf(debt.call) : pattern, { ...debt });
                debt.since = now();
                if (!habit?.isStream && !isPolled) {
                    this.#debts.delete(debt);
                }
            }
        }
        return [...this.#debts].some(({ since }) => since < before);
    }
}
