// Somebody who has the page open before each fault, and clicks only after it. A page may choose its node when it is
// loaded, and whether one of the other tabs waits for its click just then is a matter of luck.
// The visitor clicks between two repetitions of the first tab, and that counts as one of them.
import { now, within } from './tell.mjs';

export class EarlyVisitor {
    #faultAt = Infinity; // of the first fault since the page was opened
    #loaded = Promise.resolve(false);

    /** @param {import('./person.mjs').Person} person who has rehearsed */
    constructor(person) {
        this.person = person;
        person.tab.network.isRehearsing = false;
    }

    async #open() {
        this.#faultAt = Infinity;
        this.#loaded = (await this.person.openPage()).loaded;
    }

    /** The first fault may come at once, so the run waits for this load. */
    async arrive() {
        await this.#open();
        await within(this.person.options.patience, this.#loaded);
    }

    hearOfFault() {
        this.#faultAt = Math.min(this.#faultAt, now());
    }

    /** The first repetition after a fault times the switchover, and a quick click here must not take its place.
     * @param {number} began when the repetition began that the first tab has just done */
    async clickIfDue(began) {
        if (began > this.#faultAt) {
            await this.person.doTask(this.#loaded, { early: true });
            await this.#open();
        }
    }
}
