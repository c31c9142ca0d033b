// A page may give up on its node long after a fault, when its retries are used up or its next poll comes. So one page
// lies open and is only looked at. It is clicked when it begins to show an error or loses what people would click, and
// once more before the run ends, since it may also be broken without any sign.
import { now, within } from './tell.mjs';

const LOOK_WITHIN = 1000;
const CALM_FROM = 1000; // a click so soon after the others would show nothing new
const REPETITION = 500; // about what a quick one takes

export class WatchedPage {
    #hadError = false; // at the last look
    #couldBegin = false; // likewise
    #endsAt = Infinity; // the run, until the last click is made
    #askedAt = Infinity; // for the last turn

    /** @param {import('./person.mjs').Person} person */
    constructor(person) {
        this.person = person;
    }

    async begin() {
        await this.isTroubleNew();
        this.#endsAt = now() + this.person.options.lasts;
    }

    /** It has been loaded anew, and may take its time to draw itself. */
    forget() {
        this.#couldBegin = false;
    }

    /** Has an error come since the last look, or has the task's first field or button gone? */
    async isTroubleNew() {
        const [hadError, couldBegin] = [this.#hadError, this.#couldBegin];
        this.#hadError = await this.person.glanceAtError() !== undefined;
        this.#couldBegin = await within(LOOK_WITHIN, this.person.canBeginTask()) ?? couldBegin;
        return (this.#hadError && !hadError) || (couldBegin && !this.#couldBegin);
    }

    /** Says yes once, at the last repetition that leaves time for a wait to become overdue; if that one was missed, at
     * any that leaves time for a click. @param {number} clickedAt when another open page was clicked last */
    takeLastTurn(clickedAt) {
        const { every, allowed } = this.person.options;
        const turn = Math.max(every + REPETITION, now() - this.#askedAt);
        const left = this.#endsAt - now();
        const isDue = left > Math.min(allowed, turn) && left < allowed + turn && now() > clickedAt + CALM_FROM;
        this.#askedAt = now();
        this.#endsAt = isDue ? Infinity : this.#endsAt;
        return isDue;
    }
}
