// Follows the downloads of a tab from the click to the file. Playwright tells of one only once its head has come, and
// a frozen node sends none.
import { openAsBlob } from 'node:fs';
import { withoutIds } from './call.mjs';
import { now } from './tell.mjs';

const HOLLOW_PART = 10; // of the smallest such file in the repetition that had the largest
const HTML = /^\s*<(!doctype html|html|head|body|title|h1|div|p)\b/i;
const SNIFFED = 256; // bytes
const BINDING = 'basculeDownloads';

/** Runs in each document. The request of a link with `download` shows nowhere else. @param {string} binding */
function announceLinks(binding) {
    const page = /** @type {any} */ (globalThis);
    page.navigation?.addEventListener('navigate', (/** @type {any} */ event) => {
        if (event.downloadRequest !== null && event.destination.url.startsWith('http')) {
            page[binding]();
        }
    });
}

/** @param {string} url */
const routeOf = (url) => withoutIds(new URL(url).pathname);

/** Returns what a file may have in common with others, from most to nothing.
 * @param {import('playwright-core').Download} download */
function kindsOf(download) {
    const { pathname, search, protocol } = new URL(download.url());
    const name = `${protocol.startsWith('http') ? pathname + search : ''} ${download.suggestedFilename()}`;
    return [name, name.replace(/[a-f\d-]*\d[a-f\d-]*/g, '*'), ''];
}

export class Downloads {
    endedAt = 0;
    /** @type {Set<object>} Downloads, and loads without a head that will be some. */ #open = new Set();
    /** So many more links were clicked than their downloads have begun. */ #unanswered = 0;
    /** @type {Set<string>} The addresses that were loaded as documents, which may turn out to be files. */
    #loads = new Set();
    /** @type {Set<string>} Those from which servers have sent files. */ #routes = new Set();
    /** @type {Map<string, number>} by kind, of this load */ #smallest = new Map();
    /** @type {Map<string, number>} by kind */ #usual = new Map();
    /** @type {Map<string, boolean>} by source: was its first file HTML? */ #wasPage = new Map();
    #fail;

    /** @param {(url: string, failure: string) => void} fail */
    constructor(fail) {
        this.#fail = fail;
    }

    /** Links that have never led to a file are not waited for. */
    get isAwaited() {
        return this.#open.size > 0 || (this.#unanswered > 0 && this.#routes.size > 0);
    }

    forget() {
        this.#open.clear();
        this.#loads.clear();
        this.#unanswered = 0;
        this.#smallest.clear();
    }

    /** A repetition is done. The files of an earlier one may have come from a server that was still starting. */
    learnSizes() {
        this.#smallest.forEach((size, kind) => this.#usual.set(kind, Math.max(this.#usual.get(kind) ?? 0, size)));
    }

    /** @param {import('playwright-core').BrowserContext} context */
    async listen(context) {
        await context.exposeFunction(BINDING, () => this.#unanswered++);
        await context.addInitScript(announceLinks, BINDING);
        context.on('request', (request) => {
            if (request.isNavigationRequest()) {
                this.#loads.add(request.url());
            }
            if (request.isNavigationRequest() && this.#routes.has(routeOf(request.url()))) {
                this.#open.add(request);
            }
        });
        context.on('response', (response) => {
            // The browser takes these for an order to stay where it is, and shows no error.
            if (this.#open.delete(response.request()) && [204, 205].includes(response.status())) {
                this.#fail(response.url(), `a ${response.status()} in the place of the download`);
            }
        });
        context.on('requestfailed', (request) => this.#open.delete(request));
        context.on('page', (page) => page.on('download', (download) => this.#follow(download)));
    }

    /** The browser turns a link into a load if it is redirected to another origin.
     * @param {import('playwright-core').Download} download */
    #isOfLink(download) {
        const isForeign = !download.page().url().startsWith(`${new URL(download.url()).origin}/`);
        return !this.#loads.delete(download.url()) || (isForeign && this.#unanswered > 0);
    }

    /** @param {import('playwright-core').Download} download */
    async #follow(download) {
        if (download.url().startsWith('http')) {
            this.#routes.add(routeOf(download.url()));
            this.#unanswered -= Number(this.#isOfLink(download));
        }
        this.#open.add(download);
        const failure = await this.#judge(download);
        if (this.#open.delete(download)) {
            this.endedAt = now();
            if (failure !== undefined) {
                this.#fail(download.url(), failure);
            }
        }
    }

    /** Waits for it, and returns what is wrong with it. @param {import('playwright-core').Download} download */
    async #judge(download) {
        try {
            const file = await openAsBlob(await download.path());
            const [size, isPage] = [file.size, HTML.test(await file.slice(0, SNIFFED).text())];
            const kinds = kindsOf(download);
            for (const kind of kinds) {
                this.#smallest.set(kind, Math.min(this.#smallest.get(kind) ?? size, size));
            }
            const source = download.url().startsWith('http')
                ? routeOf(download.url()) + new URL(download.url()).search : kinds[1];
            if (!this.#wasPage.getOrInsert(source, isPage) && isPage) {
                return 'the download is a page of HTML, as it never was';
            }
            const usual = kinds.map((kind) => this.#usual.get(kind)).find((least) => least !== undefined) ?? 0;
            return size < usual / HOLLOW_PART ? 'the download is next to empty' : undefined;
        } catch {
            return 'the download failed';
        }
    }
}
