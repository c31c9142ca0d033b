// Looks whether a person has what they came for: it has appeared or changed, a node has sent data for it, and no error
// is shown.
import { readError, saysError } from './errors.mjs';
import { isHabit, narrowHabits } from './habits.mjs';
import { isAwaitedByTask, lacksOwnData, ownData } from './own-calls.mjs';
import { findText, overview, read } from './screen.mjs';
import { now } from './tell.mjs';

const DRAWN_WITHIN = 200; // the last data before a failure vouch for no later change
const DIALOG_STAYS = 1000;
const ALERT = 'alert()';
const TASK_LAG = 500; // a task that waits for something in the page may notice it so much later

/** @typedef {import('./flaws.mjs').Sight} Sight */

/** A task may end with what no change of the page tells, such as a download.
 * @param {Sight} sight @param {{ at: number }[]} data */
function taskEnd({ returnedAt }, data) {
    return returnedAt === undefined ? 0
        : Math.max(returnedAt - TASK_LAG, ...data.map(({ at }) => at).filter((at) => at <= returnedAt));
}

export class Eyes {
    /** @type {{ content?: string, drawing?: string }} */ #shown = {};
    #lookedAt = 0;
    /** @type {Set<number>} When the task was done again without a load. */ #reuses = new Set();

    /** @param {import('./tab.mjs').Tab} tab @param {import('./tell.mjs').Options} options */
    constructor(tab, options) {
        this.tab = tab;
        this.options = options;
    }

    /** Reads what is waited for. While nothing new is drawn, the content stays what it was.
     * @param {{ isWatching: boolean }} sight */
    async read({ isWatching }) {
        const { page } = this.tab;
        const { see, changes } = this.options;
        const found = await read(see !== undefined && !isWatching ? findText(page, see) : page.locator(changes ?? 'html'));
        if (found.content === undefined) {
            return found;
        }
        this.#shown = found.drawing === this.#shown.drawing ? this.#shown : found;
        return { ...found, content: this.#shown.content };
    }

    /** @param {Sight} sight */
    async #noteChange(sight) {
        const { see, changes } = this.options;
        const before = this.#lookedAt;
        this.#lookedAt = now();
        const { content, at } = await this.read(sight);
        const former = sight.content ?? sight.lastTrue; // A figure may go, and come back as it was.
        if (content === undefined && (see ?? changes) !== undefined) {
            sight.changedAt = undefined;
        } else if (content !== former || (content === undefined && sight.changedAt === undefined)) {
            // A canvas or a style sheet changes what is seen without a change that the page could time.
            sight.changedAt = at >= Math.max(before, sight.since) - 2 ? at : now();
            sight.changes++;
        }
        sight.content = content;
    }

    /** Returns the calls of this click and of the first one without a load. A fresh page may make more than these.
     * @param {Sight} sight */
    #expectedCalls({ since }) {
        const [first, second = Infinity] = this.#reuses;
        return this.tab.network.calls.filter(({ begunAt }) => begunAt > since || (begunAt > first && begunAt < second));
    }

    /** Returns when the person had what they came for, and from whom, if they have.
     * @param {Sight} sight @param {boolean} isOverdue */
    async look(sight, isOverdue) {
        const { page, network, loads } = this.tab;
        const hadError = sight.error !== undefined;
        if (sight.step === undefined) {
            await this.#noteChange(sight);
        }
        sight.error = await this.findError(sight) ?? loads.error;
        sight.whole = isOverdue ? await overview(page) : undefined;
        await network.caughtUp;
        const data = network.data.filter(({ at }) => at > sight.since);
        const own = ownData(data).at(-1);
        if (sight.isReused && !sight.step) {
            this.#reuses.add(sight.since);
        }
        // The same result once more need not change the page.
        if (sight.isReused && !sight.step && !lacksOwnData(this.#expectedCalls(sight), data) &&
            sight.error === undefined && !network.awaited.some((call) => isAwaitedByTask(call, data)) &&
            (sight.content !== undefined || this.options.see === undefined)) {
            sight.changedAt ??= own?.at;
        }
        if (sight.changedAt === undefined || sight.error !== undefined || data.length === 0 ||
            loads.downloads.isAwaited || (sight.isWatching && sight.changedAt > network.failingSince + DRAWN_WITHIN)) {
            return undefined;
        }
        const clearedAt = hadError ? Math.max((await read(page.locator('html'))).at, sight.dialogUntil ?? 0) : 0;
        const at = Math.max(sight.changedAt, data[0].at, clearedAt, taskEnd(sight, data), loads.downloads.endedAt);
        return { at, node: (own ?? data.at(-1))?.node };
    }

    /** @param {Sight} sight of a repetition that is done */
    learnHabits({ isWatching }) {
        const { oddities, downloads } = this.tab.loads;
        const hadAlert = !isWatching && this.tab.dialogs.some(({ isAlert }) => isAlert);
        narrowHabits([...oddities, ...hadAlert ? [ALERT] : []]);
        downloads.learnSizes();
    }

    /** @param {Sight} sight */
    async findError(sight) {
        const { not } = this.options;
        return (not === undefined ? undefined : await readError(this.tab.page, not)) ?? this.#findErrorDialog(sight);
    }

    /** A dialog is an error if it says what `not` names, and so is any `alert()` of a page that has done its task
     * without. Playwright closes it at once, where a person would need a moment from when they first look.
     * @param {Sight} sight */
    #findErrorDialog(sight) {
        const { not } = this.options;
        const dialogs = this.tab.dialogs.filter((dialog) => (dialog.closedAt ??= now() + DIALOG_STAYS) > now());
        const mayAlert = this.tab.network.isRehearsing || isHabit(ALERT);
        const found = dialogs.reverse().find(({ text, isAlert }) =>
            (isAlert && !mayAlert) || (not && saysError(text, not)));
        sight.dialogUntil = found?.closedAt ?? sight.dialogUntil;
        return found?.text;
    }
}
