// A person in front of a tab. They do their task and look until they have what they came for. At an error they click
// again, and when their patience is over they reload. Then they pause and begin anew; or, with `changes`, wait for the
// next change.
import { setTimeout as sleep } from 'node:timers/promises';
import { noteChoice } from './choices.mjs';
import { Eyes } from './eyes.mjs';
import { diagnose, wrongAddress } from './flaws.mjs';
import { learnOwnCalls } from './own-calls.mjs';
import { buttonsNamed, fieldsNamed, firstOf, isAnyUsable, overview } from './screen.mjs';
import { now, tell, within } from './tell.mjs';

const GLANCE = 150; // between two looks
const LONG_GLANCE = 500; // once the flaw is known, so that looking does not starve the browser
const RETRY = 1000; // between two clicks at an error
const STAGGER = 1000; // the last tab begins so much later, since in step all would miss the same moments
const ERROR_WEIGHT = 1000; // for the picture of the worst moment, an error is as bad as so much more of waiting

/** @typedef {import('./flaws.mjs').Sight} Sight */

/** Is the page loaded first, and used only by a later step? A task makes its own loads, and with `changes` the page
 * stays open anyway. @param {import('./tell.mjs').Options} options */
export const canLieOpen = ({ click, fill, task, changes }) =>
    (click !== undefined || fill.length > 0) && task === undefined && changes === undefined;

const pictured = { badness: 500, isFlaw: false }; // the worst moment of all tabs

export class Person {
    /** @type {Sight} */ #sight = { since: 0, changes: 0, isWatching: false };
    /** @type {{ look?: string, reason?: string }} */ #told = {};
    /** @type {Promise<unknown>} */ #repetition = Promise.resolve();
    #toldAt = 0;
    #triedAt = 0;
    #stoppedAt = Infinity;
    #hasToldLoop = false;
    #isEarly = false; // this repetition is on a page that has lain open since before a fault
    #asideFor = 0; // since the last pause, with the pages that lie open
    #eyes;
    /** @type {(began: number) => Promise<void>} What happens after each repetition, before its pause. */
    afterTask = async () => {};

    /** @param {import('./tab.mjs').Tab} tab @param {import('./tell.mjs').Options} options
     * @param {(page: import('playwright-core').Page) => Promise<unknown>} [task] */
    constructor(tab, options, task) {
        this.tab = tab;
        this.options = options;
        this.task = task;
        this.#eyes = new Eyes(tab, options);
    }

    get isStopped() {
        return this.#stoppedAt !== Infinity;
    }

    /** Signs of one tab keep their order. @param {string} sign @param {number} at @param {object} [facts] */
    #tell(sign, at, facts) {
        this.#toldAt = Math.max(this.#toldAt, at);
        tell(this.tab.number, sign, { ...facts, at: this.#toldAt });
    }

    // ---- Doing ----

    /** What is there before the last step does not count. @param {Sight} sight */
    async #beginLastStep(sight) {
        sight.content = (await this.#eyes.read(sight)).content;
        sight.since = this.#triedAt = now();
    }

    /** @param {Sight} sight @param {Promise<boolean>} [opening] whether a load that began earlier succeeds */
    async #doSteps(sight, opening) {
        const { open, fill, click } = this.options;
        const hasLainOpen = await opening;
        const firstLook = hasLainOpen && this.#lookBeforeActing(sight);
        if (hasLainOpen && this.task) {
            await firstLook;
            await this.tab.reset(false); // A task begins afresh.
        }
        const { page } = this.tab;
        if (this.task ? open !== undefined : !hasLainOpen) {
            await page.goto(open ?? '/', { waitUntil: 'domcontentloaded' });
        }
        sight.step = 'the task to end';
        await this.task?.(page);
        sight.returnedAt = this.task && now();
        for (const [name, text] of fill) {
            sight.step = `a field '${name}'`;
            const field = await firstOf(fieldsNamed(page, name));
            await firstLook;
            if (click === undefined) {
                await this.#beginLastStep(sight);
            }
            await field.fill(text);
        }
        if (click !== undefined) {
            sight.step = `a button or link '${click}'`;
            const button = await firstOf(buttonsNamed(page, click));
            await firstLook;
            await this.#beginLastStep(sight);
            await button.click();
        }
        await firstLook;
        sight.step = undefined;
    }

    /** The steps go on beside the looking, since an error may come during any of them.
     * @param {Promise<boolean>} [opening] */
    #load(opening, isReused = false) {
        /** @type {Sight} */
        const sight = { since: now(), changes: 0, isWatching: false, isReused, step: 'the page to load' };
        this.#sight = sight;
        this.#hasToldLoop = false;
        this.#doSteps(sight, opening).catch((error) => (sight.thrown = error ?? 'nothing'));
    }

    /** @param {string} click */
    async #tryAgain(click) {
        const { page } = this.tab;
        this.#triedAt = Infinity;
        for (const [name, text] of this.options.fill) {
            await (await firstOf(fieldsNamed(page, name))).fill(text);
        }
        await (await firstOf(buttonsNamed(page, click))).click();
        this.#triedAt = now();
    }

    // ---- Looking ----

    /** A page that is just being replaced, or is too busy to be looked at, shows none. */
    glanceAtError() {
        return within(RETRY, this.#eyes.findError(this.#sight).catch(() => undefined));
    }

    /** Most pages clear their error at the next click or key. @param {Sight} sight */
    async #lookBeforeActing(sight) {
        const error = await this.glanceAtError();
        if (error !== undefined && sight === this.#sight) {
            sight.error = error;
            this.#tellUnwell(0);
        }
    }

    /** @param {number} limit @param {boolean} isOverdue */
    async #glance(limit, isOverdue) {
        const sight = this.#sight;
        await sleep(this.#told.reason === undefined ? GLANCE : LONG_GLANCE);
        return within(Math.max(limit - now(), RETRY), this.#eyes.look(sight, isOverdue).catch((error) => {
            // Otherwise the page was just being replaced by the next one.
            sight.thrown ??= /selector/i.test(error.message) ? error : undefined;
            return undefined;
        }));
    }

    /** @param {{ at: number, node?: string }} done */
    #tellDone({ at, node }) {
        const { since, isReused } = this.#sight;
        if (!isReused) {
            this.#eyes.learnHabits(this.#sight);
        }
        if (canLieOpen(this.options) && !isReused) {
            learnOwnCalls(this.tab.network.data.filter(({ call }) => call.begunAt > since && call.begunAt <= at));
        }
        this.#tell('done', at, { node, early: this.#isEarly });
    }

    /** @param {number} waited */
    #tellUnwell(waited) {
        const sight = this.#sight;
        const hasFailed = sight.error !== undefined || sight.thrown !== undefined;
        const found = diagnose(sight, this.tab, this.options);
        // Figures may be invented in an outage that is over before anybody is kept waiting.
        const isInventing = sight.isWatching && found.reason === 'page_invents';
        const flaw = hasFailed || isInventing || waited > this.options.allowed ? found : undefined;
        const look = hasFailed || flaw?.reason === 'page_invents' ? 'broken' : sight.whole?.isBlank ? 'blank' : 'waiting';
        if (look !== this.#told.look) {
            this.#tell(look, now());
        }
        if (flaw && flaw.reason !== this.#told.reason) {
            const where = sight.isReused ? 'on a page that was in use before the fault, ' : '';
            this.#tell('flaw', now(), { ...flaw, text: where + flaw.text });
        }
        this.#told = { look, reason: flaw?.reason };
        if (flaw || sight.step === undefined) {
            const badness = waited - (sight.isWatching ? this.options.every : 0) + (hasFailed ? ERROR_WEIGHT : 0);
            this.#pictureIfWorst(badness, flaw !== undefined);
        }
    }

    /** Any flaw is worse than a wait that is allowed. @param {number} badness @param {boolean} isFlaw */
    #pictureIfWorst(badness, isFlaw) {
        if (isFlaw === pictured.isFlaw ? badness > pictured.badness && !this.isStopped : isFlaw) {
            Object.assign(pictured, { badness: badness * 2, isFlaw });
            void this.tab.photograph('worst');
        }
    }

    /** A page may look well and still do these. */
    #tellMisconduct() {
        const { loops: { found: loop }, falseNode } = this.tab.network;
        if (loop && !this.#hasToldLoop) {
            this.#hasToldLoop = true;
            tell(this.tab.number, 'flaw', { reason: 'page_request_loop', text: `the page sent ${loop}` });
        }
        if (falseNode) {
            tell(this.tab.number, 'flaw', wrongAddress(falseNode, this.options));
        }
    }

    /** Looks until a repetition is done, and returns whether it was before the end. @param {number} began */
    async #persist(began) {
        const { click, patience, allowed } = this.options;
        this.#told = { look: 'waiting' };
        for (let limit = began + patience; ;) {
            const waited = now() + GLANCE - began;
            const done = await this.#glance(limit, waited > allowed);
            const sight = this.#sight;
            this.#tellMisconduct();
            if (done) {
                this.#tellDone(done);
                return true;
            }
            this.#tellUnwell(waited);
            if (this.isStopped && waited > allowed) {
                return false;
            }
            if (now() > limit || sight.thrown !== undefined) {
                await sleep(sight.thrown === undefined ? 0 : RETRY);
                this.#tell('reloaded', now());
                await this.tab.reset(true);
                this.#load();
                limit = now() + patience;
            } else if (click !== undefined && sight.error !== undefined && !sight.step && !sight.isWatching &&
                sight.changedAt === undefined && !this.tab.network.awaited.length && now() > this.#triedAt + RETRY) {
                this.#tryAgain(click).catch(() => {}); // it ends with its page at the latest
            }
        }
    }

    // ---- The run ----

    /**
     * Goes through the task once, unmeasured. Returns why that is not possible, if it is not.
     * @param {number} limit @param {Awaited<ReturnType<typeof import('./starving.mjs').watchStarving>>} starving
     */
    async rehearse(limit, starving) {
        const { network } = this.tab;
        const ownTime = () => now() - starving.sum();
        await this.tab.reset(true);
        this.#load();
        let loaded = ownTime();
        /** @type {boolean | undefined} */
        let isErrorExplained;
        while (now() < limit && ownTime() < loaded + this.options.patience && this.#sight.thrown === undefined) {
            const done = await this.#glance(limit, ownTime() > loaded + GLANCE);
            if (done) {
                this.#tellDone(done);
                return network.falseNode ? wrongAddress(network.falseNode, this.options) : undefined;
            }
            isErrorExplained = this.#sight.error === undefined ? undefined : isErrorExplained ?? starving.explainsError();
            // A development server translates the page when it is first asked for.
            loaded = this.#sight.step === 'the page to load' ? ownTime() : loaded;
        }
        const flaw = diagnose(this.#sight, this.tab, this.options);
        if (flaw.reason === 'page_unreached') {
            return flaw;
        }
        if (isErrorExplained) {
            return { reason: 'browser_starved', text: `the browser could hardly run, and then ${flaw.text}` };
        }
        const doubt = this.#sight.error === undefined ? '' : "; if that is no error, 'not' names too much";
        return now() >= limit && starving.sum() > this.options.patience
            ? { reason: 'browser_starved', text: 'the browser did not get to do the task once within a minute' }
            : { reason: 'page_not_ready', text: `with all nodes well, ${flaw.text}${doubt}` };
    }

    /** Is the first field or the button of the task there now? After a login it is gone. Without either, anything
     * to look at will do. */
    async canBeginTask() {
        const { page } = this.tab;
        const { fill, click = '' } = this.options;
        if (!canLieOpen(this.options)) {
            return overview(page).then(({ isBlank }) => !isBlank, () => true);
        }
        return isAnyUsable(fill.length > 0 ? fieldsNamed(page, fill[0][0]) : buttonsNamed(page, click));
    }

    /** Can the task, which has just been rehearsed, be done once more without a new load?
     * @param {Awaited<ReturnType<typeof import('./starving.mjs').watchStarving>>} starving */
    async rehearseReuse(starving) {
        const ownTime = () => now() - starving.sum();
        const until = ownTime() + this.options.allowed;
        this.#load(Promise.resolve(true), true);
        while (ownTime() < until && this.#sight.thrown === undefined) {
            if (await this.#glance(now(), false)) {
                return true;
            }
        }
        await this.tab.reset(true);
        return false;
    }

    /** With `from` only that path counts. A page that is just being replaced shows no picture. */
    async #lookAtPictures() {
        if (this.options.from === undefined && !this.isStopped) {
            await within(RETRY, this.tab.pictures.look(this.tab.page).catch(() => {}));
        }
    }

    /** Who leaves the page at once never learns what becomes of the calls that it still has to make good. */
    async #linger() {
        const since = now();
        await this.#lookAtPictures();
        while (!this.isStopped && this.tab.network.tellMissing(since)) {
            await sleep(GLANCE);
        }
        this.#tellMisconduct();
    }

    /** Returns the node that the page kept to, if it chose one. @param {Promise<boolean>} [opening] */
    async doTask(opening, { began = now(), early = false, isReused = false } = {}) {
        this.#isEarly = early;
        this.#load(opening, isReused);
        this.#tell('began', began, { early });
        if (!await this.#persist(began)) {
            return undefined;
        }
        const chosen = isReused ? undefined : noteChoice(this.tab.network);
        if (!this.isStopped) {
            const doneAt = now();
            await this.afterTask(began);
            this.#asideFor += now() - doneAt;
        }
        return chosen;
    }

    /** Begins to load the page, for a click that comes later. */
    async openPage() {
        await this.tab.reset(this.#triedAt === Infinity);
        const opened = now();
        const loading = this.tab.page.goto(this.options.open ?? '/', { waitUntil: 'domcontentloaded' });
        return { opened, loaded: loading.then(() => true, () => false) };
    }

    /** People do not click the moment that a page has loaded: it may have chosen its node before the fault.
     * If it still loads after the pause, they have waited all that time. */
    async #actOnOpenPage() {
        const { opened, loaded } = await this.openPage();
        await sleep(this.options.every);
        const isLoading = await within(GLANCE, loaded) === undefined;
        if (!this.isStopped) {
            await this.doTask(loaded, { began: isLoading ? opened : now() });
        }
    }

    async #repeatTask() {
        const { every, tabs } = this.options;
        const alternates = canLieOpen(this.options);
        await sleep(Math.min(every, STAGGER) * this.tab.number / Math.max(tabs - 1, 1));
        // The first pause is on a page whose task is done, and every second one on a page that waits for its click.
        for (let isFirst = true; !this.isStopped; isFirst = false) {
            this.#repetition = this.tab.reset(this.#triedAt === Infinity).then(() => this.doTask());
            await this.#repetition;
            if (alternates && !isFirst) {
                await this.#linger();
                this.#repetition = this.isStopped ? this.#repetition : this.#actOnOpenPage();
                await this.#repetition;
            }
            // The clicks on open pages must not leave this tab fewer tries.
            await sleep(Math.max(every - this.#asideFor, 0));
            this.#asideFor = 0;
            await this.#linger();
        }
    }

    /** The wait for the next change begins with the last, also if the page stood still so long after it that the run
     * is over when it is seen. */
    async #awaitChange() {
        const since = this.#toldAt;
        const { content } = this.#sight.isWatching ? this.#sight
            : await this.#eyes.read({ isWatching: true }).catch(() => this.#sight);
        this.#sight = { since, changes: 0, isWatching: true, content, lastTrue: content };
        const hasChanged = await this.#persist(since);
        if (hasChanged) {
            this.#tell('began', this.#toldAt);
        }
        return hasChanged;
    }

    /** Only a change after the end shows that the page has got over a call that failed just before it. */
    async #watch() {
        this.tab.dialogs = []; // These were of the rehearsal.
        this.#tell('began', now());
        for (let hasChanged = true; hasChanged && this.#toldAt < this.#stoppedAt;) {
            hasChanged = await this.#awaitChange();
            await this.#lookAtPictures();
            this.tab.network.tellMissing(now());
            this.tab.network.tellHanging(this.options.allowed);
        }
    }

    async repeat() {
        this.tab.network.isRehearsing = false;
        if (this.options.changes === undefined) {
            return this.#repeatTask();
        }
        this.#repetition = this.#watch();
        await this.#repetition;
    }

    /** Lets the repetition end that is under way, so that the last picture is not of a page half loaded. */
    stop() {
        this.#stoppedAt = now();
        return this.#repetition;
    }
}
