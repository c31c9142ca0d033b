// One tab with a storage of its own: it can begin afresh, tells what goes wrong in it, and takes pictures.
import { Loads } from './loads.mjs';
import { Network } from './network.mjs';
import { Pictures } from './pictures.mjs';
import { recordChanges } from './screen.mjs';
import { TabStorage } from './storage.mjs';
import { now, oneLine, tell, within } from './tell.mjs';

const VIEWPORT = { width: 1024, height: 640 };
const NOTES_A_SECOND = 50; // of each kind, since a page in a loop would fill the journal

/** A hundred products must not crowd out the one call that is empty or refused.
 * @param {string} sign @param {{ node?: string, text?: string, question?: number, bytes?: number }} facts */
function kindOf(sign, { node, text, question, bytes }) {
    const isFreeText = sign === 'console' || sign === 'failed';
    return [sign, node, isFreeText ? '' : text, question, bytes && Math.clz32(bytes)].join(' ');
}

export class Tab {
    /** @type {import('playwright-core').Page} */ page = /** @type {any} */ (undefined);
    /** @type {import('playwright-core').CDPSession} */ #session = /** @type {any} */ (undefined);
    /** @type {Promise<unknown>} */ #picture = Promise.resolve();
    /** @type {{ text: string, isAlert: boolean, closedAt?: number }[]} */ dialogs = [];
    /** @type {Map<string, number>} of this second, by kind */ #notes = new Map();
    #second = 0;
    /** The calls of a tab that shares its number would seem to make up for those that the other one misses. */
    tellsCalls = true;

    /** @param {import('playwright-core').Browser} browser @param {number} number
     * @param {import('./tell.mjs').Options} options @param {(why: string) => void} die */
    static async open(browser, number, options, die) {
        const origin = `http://localhost:${options.port}`;
        // What a service worker asks cannot be seen from its page.
        const context = await browser.newContext({ baseURL: origin, viewport: VIEWPORT, serviceWorkers: 'block' });
        const tab = new Tab(context, number, options);
        context.setDefaultTimeout(0); // the person's patience is the only limit
        context.on('page', (page) => page.on('crash', () => die('a tab has crashed')));
        await tab.storage.prepare(options);
        await context.addInitScript(recordChanges);
        await tab.loads.downloads.listen(context);
        return tab;
    }

    /** @param {import('playwright-core').BrowserContext} context @param {number} number
     * @param {import('./tell.mjs').Options} options */
    constructor(context, number, options) {
        this.context = context;
        this.number = number;
        this.storage = new TabStorage(context);
        this.network = new Network(options, (sign, facts) => this.#note(sign, facts));
        this.pictures = new Pictures(options, (sign, facts) => this.#note(sign, facts));
        this.loads = new Loads(() => this.network.isRehearsing);
    }

    /** @param {string} sign @param {object} facts */
    #note(sign, facts) {
        const second = Math.floor(now() / 1000);
        if (second !== this.#second) {
            this.#second = second;
            this.#notes.clear();
        }
        const kind = kindOf(sign, facts);
        const count = (this.#notes.get(kind) ?? 0) + 1;
        this.#notes.set(kind, count);
        if (this.tellsCalls && count <= NOTES_A_SECOND) {
            tell(this.number, sign, facts);
        }
    }

    async #replacePage() {
        await Promise.all(this.context.pages().map((page) => page.close()));
        this.page = await this.context.newPage();
        this.loads.listen(this.page);
        this.page.on('pageerror', (error) => this.#note('console', { text: oneLine(error) }));
        this.page.on('console', (message) => {
            // The browser's own line about a failed request would tell that twice.
            if (message.type() === 'error' && !message.text().startsWith('Failed to load resource')) {
                this.#note('console', { text: oneLine(message.text()) });
            }
        });
        this.#session = await this.context.newCDPSession(this.page);
        this.#session.on('Page.javascriptDialogOpening', ({ type, message }) =>
            this.dialogs.push({ text: message, isAlert: type === 'alert' }));
        await this.#session.send('Page.enable');
        await this.network.listen(this.#session);
    }

    /** Leaves the page and puts the storage back. Only closing a page stops a task that is still at work in it.
     * @param {boolean} mustClose */
    async reset(mustClose) {
        await this.#picture;
        await this.network.caughtUp;
        this.network.forget();
        // Behind a window that it has opened the page would hardly be drawn, and a player remembers even `no-store`.
        mustClose ||= this.context.pages().length > 1 || this.network.hasPlayed;
        if (mustClose || !await within(2000, this.page.goto('about:blank').then(() => true, () => false))) {
            await this.#replacePage();
        }
        this.network.forget();
        this.loads.forget();
        this.dialogs = [];
        await this.storage.putBack(this.#session);
    }

    /** A page that cannot be drawn has no picture. @param {'before' | 'worst' | 'after'} sign */
    photograph(sign) {
        const at = now();
        const taken = this.#session.send('Page.captureScreenshot', { format: 'jpeg', quality: 35 })
            .then(({ data }) => tell(this.number, sign, { at, text: data }), () => {});
        this.#picture = within(5000, taken);
        return this.#picture;
    }
}
