// Somebody who has the page open before each fault, and clicks only after it. A page may choose its node when it is
// loaded, and whether one of the other tabs waits for its click just then is a matter of luck.
// The visitor clicks between two repetitions of the first tab, and that counts as one of them.
//
// A click uses a page up, and the next fault may come while it loads anew, or may have turned new callers away already.
// So from the second fault on the visitor also clicks a spare page, the one that has lain open for longest.
import { now, within } from './tell.mjs';

/** @typedef {import('./person.mjs').Person} Person */

const PAGES_MAX = 4; // Each takes the browser's time, even while it only lies open.

/** @param {import('./tell.mjs').Options} options */
export const countEarlyPages = ({ click, task, faults }) =>
    (click === undefined || task !== undefined ? 0 : Math.min(faults, PAGES_MAX));

export class EarlyVisitor {
    #faultAt = Infinity; // of the first fault since the last click
    #visits = 0;
    /** @type {Map<Person, Promise<boolean>>} */ #loads = new Map();

    /** @param {Person[]} pages Each has been rehearsed, and all but the first are spares. */
    constructor(pages) {
        this.pages = pages;
    }

    /** @param {Person} page */
    async #open(page) {
        this.#loads.set(page, (await page.openPage()).loaded);
    }

    /** The first fault may come at once, so the run waits for these loads. */
    async arrive() {
        for (const page of this.pages) {
            page.tab.network.isRehearsing = false;
            await this.#open(page);
        }
        await within(this.pages[0].options.patience, Promise.all(this.#loads.values()));
    }

    hearOfFault() {
        this.#faultAt = Math.min(this.#faultAt, now());
    }

    /** The first repetition after a fault times the switchover, and a quick click here must not take its place.
     * @param {number} began when the repetition began that the first tab has just done */
    async clickIfDue(began) {
        if (began <= this.#faultAt) {
            return;
        }
        const [first, ...spares] = this.pages;
        const due = this.#visits > 0 && spares.length > 0 ? [first, spares[this.#visits % spares.length]] : [first];
        this.#faultAt = Infinity;
        this.#visits++;
        for (const page of due) {
            if (!page.isStopped) {
                await page.doTask(this.#loads.get(page), { early: true });
                await this.#open(page);
            }
        }
    }
}
