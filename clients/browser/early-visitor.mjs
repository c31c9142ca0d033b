// Somebody who has the page open before each fault, and clicks only after it. A page may choose its node when it is
// loaded, and whether one of the other tabs waits for its click just then is a matter of luck.
// The visitor clicks between two repetitions of the first tab, and that counts as one of them.
//
// A click uses a page up, and the next fault may come while it loads anew, or may have turned new callers away already.
// So from the second fault on the visitor also clicks a spare page, the one that has lain open for longest.
//
// What a page has learned from a click may harm it later, as its choice of a node or a list of failed ones does. So
// where the task can be done again without a load, a regular's page stays as its rehearsal has left it, is clicked after
// each repetition from the first fault on, and is not loaded anew.
//
// Yet another one is mostly looked at: see watched-page.mjs. Where there is nothing to click, it is the only one.
import { setTimeout as sleep } from 'node:timers/promises';
import { mayKeepToItsNode } from './choices.mjs';
import { canLieOpen } from './person.mjs';
import { now, tell, within } from './tell.mjs';
import { WatchedPage } from './watched-page.mjs';

/** @typedef {import('./person.mjs').Person} Person */

const PAGES_MAX = 4; // Each takes the browser's time, even while it only lies open.
const GLANCE = 100; // between two looks at the calls of a page that has just loaded

/** @param {import('./tell.mjs').Options} options */
export function countEarlyPages(options) {
    if (options.faults === 0 || options.changes !== undefined ||
        (options.task !== undefined && options.not === undefined)) {
        return 0;
    }
    return 1 + (canLieOpen(options) ? Math.min(options.faults, PAGES_MAX) : 0);
}

export class EarlyVisitor {
    #watched;
    /** @type {Person | undefined} */ #fresh;
    /** @type {Person[]} */ #spares = [];
    /** @type {Person | undefined} */ #regular;
    #isRegularUsed = true; // since its load
    #faultAt = Infinity; // of the first fault since the last click
    #lastFaultAt = Infinity;
    #visits = 0;
    #onsets = 0;
    #lastClickAt = 0;
    /** @type {Person[]} */ #due = []; // the pages that this visit has still to click
    /** @type {Set<Person>} */ #clicked = new Set();
    /** @type {Map<Person, Promise<boolean>>} */ #loads = new Map();
    /** @type {{ clickedAt: number, node: string }[]} */ #stays = [];

    /** @param {Person[]} pages Each has been rehearsed. The first is the one to look at, the second the one to
     * click, and the others are spares. @param {Person} [regular] */
    constructor(pages, regular) {
        this.#watched = new WatchedPage(pages[0]);
        [, this.#fresh, ...this.#spares] = pages;
        this.#regular = regular;
        this.pages = regular ? [...pages, regular] : pages;
    }

    /** Only a task knows the way to its page, which so stays as that has left it. @param {Person} page */
    async #open(page) {
        this.#loads.set(page, page.task ? Promise.resolve(true) : (await page.openPage()).loaded);
    }

    /** The first fault may come at once, so the run waits for these loads, and for the calls by which a page may
     * choose its node. Returns whether all were loaded in time. @param {number} limit */
    async arrive(limit) {
        for (const page of this.pages) {
            page.tab.network.isRehearsing = false;
            if (page === this.#regular) {
                this.#loads.set(page, Promise.resolve(true));
            } else {
                await this.#open(page);
            }
        }
        if (await within(limit - now(), Promise.all(this.#loads.values())) === undefined) {
            return false;
        }
        // One call may follow another, so one look is too little. A long poll is never answered, so this has an end.
        const until = Math.min(limit, now() + this.#watched.person.options.allowed);
        for (let quietLooks = 0; quietLooks < 2 && now() < until;) {
            await sleep(GLANCE);
            quietLooks = this.pages.some(({ tab }) => tab.network.isAsking) ? 0 : quietLooks + 1;
        }
        await this.#watched.begin();
        return true;
    }

    hearOfFault() {
        this.#onsets++;
        this.#lastFaultAt = now();
        this.#faultAt = this.#fresh ? Math.min(this.#faultAt, this.#lastFaultAt) : Infinity;
    }

    /** The pages that the next visit clicks. */
    get #next() {
        const spare = this.#visits === 0 ? undefined : this.#spares[this.#visits % this.#spares.length];
        return [this.#fresh, this.#regular, spare].filter((page) => page !== undefined);
    }

    async #isTroubleNew() {
        return await this.#watched.isTroubleNew() && this.#onsets > 0;
    }

    /** The first repetition after a fault times the switchover, and a quick click here must not take its place.
     * @param {number} began when the repetition began that the first tab has just done */
    async clickIfDue(began) {
        const isTroubleNew = await this.#isTroubleNew();
        const isLastFault = this.#fresh && this.#onsets >= this.#watched.person.options.onsets;
        // While a visit is owed, its pages will show the same error.
        if (began > this.#faultAt) {
            this.#due = this.#next;
            this.#faultAt = Infinity;
            this.#visits++;
        } else if (this.#faultAt === Infinity &&
            (isTroubleNew || (isLastFault && this.#watched.takeLastTurn(this.#lastClickAt)))) {
            this.#due = [this.#watched.person];
        } else if (this.#faultAt === Infinity) {
            await this.#clickRegularAgain();
        }
        while (this.#due.length > 0 && !this.#due[0].isStopped) {
            const [page] = this.#due;
            const isReused = page === this.#regular && this.#isRegularUsed;
            const clickedAt = this.#lastClickAt = now();
            const node = await page.doTask(this.#loads.get(page), { early: true, isReused });
            // A click that the end of the run cuts short may not have asked any node yet.
            this.#due.shift();
            this.#clicked.add(page);
            if (node !== undefined) {
                this.#stays.push({ clickedAt, node });
            }
            await this.#prepareNext(page);
        }
    }

    /** Its failover may have used up its retries, or have left it busy or logged out. */
    async #clickRegularAgain() {
        const page = this.#regular;
        if (page && this.#clicked.has(page) && this.#isRegularUsed && !page.isStopped) {
            await page.doTask(this.#loads.get(page), { early: true, isReused: true });
            await this.#prepareNext(page);
        }
    }

    /** @param {Person} clicked */
    async #prepareNext(clicked) {
        if (clicked === this.#regular) {
            this.#isRegularUsed = await within(clicked.options.allowed, clicked.canBeginTask()) === true;
        }
        if (clicked !== this.#regular || !this.#isRegularUsed) {
            await this.#open(clicked);
        }
        if (clicked === this.#watched.person) {
            this.#watched.forget();
        }
    }

    /** A flap may go on to the end, so only a page that was never clicked is missed. */
    async stop() {
        const owed = [...this.#due, ...(this.#faultAt === Infinity ? [] : this.#next)];
        this.pages.forEach((page) => void page.stop());
        for (const { clickedAt, node } of mayKeepToItsNode() ? this.#stays : []) {
            tell(0, 'stayed', { node, span: now() - clickedAt });
        }
        if (owed.some((page) => !this.#clicked.has(page)) || (owed.length === 0 && await this.#isTroubleNew())) {
            tell(0, 'unclicked', { span: now() - this.#lastFaultAt });
        }
    }
}
