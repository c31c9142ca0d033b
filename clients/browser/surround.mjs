// What the browser shows around a page or in its place: an error in place of a document, and downloads. No `not`
// can name these, and a task may well end on them.
import { statSync } from 'node:fs';
import { now } from './tell.mjs';

const HOLLOW_PART = 10; // of the smallest file that came with all nodes well

export class Surround {
    /** @type {string | undefined} What has gone wrong since the last load. */ error;
    /** @type {Set<import('playwright-core').Download>} */ downloads = new Set();
    downloadedAt = 0;
    /** @type {Set<string>} What goes wrong with all nodes well, such as a router's page with status 404. */
    #usual = new Set();
    #smallest = Infinity;
    #isRehearsing;

    /** @param {() => boolean} isRehearsing */
    constructor(isRehearsing) {
        this.#isRehearsing = isRehearsing;
    }

    forget() {
        this.error = undefined;
        this.downloads.clear();
    }

    /** @param {string} url @param {string} [failure] */
    #end(url, failure) {
        if (failure !== undefined && this.#isRehearsing()) {
            this.#usual.add(failure);
        }
        this.error = failure === undefined || this.#usual.has(failure) ? undefined
            : `${new URL(url).pathname}: ${failure}`;
    }

    /** @param {import('playwright-core').Page} page */
    listen(page) {
        const isLoad = (/** @type {import('playwright-core').Request} */ request) =>
            request.isNavigationRequest() && request.frame() === page.mainFrame();
        page.on('response', (response) => {
            if (isLoad(response.request())) {
                this.#end(response.url(), response.status() >= 400 ? `status ${response.status()}` : undefined);
            }
        });
        page.on('requestfailed', (request) => {
            const failure = request.failure()?.errorText;
            // A load is aborted by the next one, and where it turns out to be a download.
            if (isLoad(request) && failure !== 'net::ERR_ABORTED') {
                this.#end(request.url(), failure);
            }
        });
        page.on('download', async (download) => {
            this.downloads.add(download);
            const failure = await this.#judge(download);
            if (this.downloads.delete(download)) {
                this.downloadedAt = now();
                if (failure !== undefined) {
                    this.#end(download.url(), failure);
                }
            }
        });
    }

    /** Waits for it, and returns what is wrong with it. @param {import('playwright-core').Download} download */
    async #judge(download) {
        try {
            const { size } = statSync(await download.path());
            this.#smallest = this.#isRehearsing() ? Math.min(this.#smallest, size) : this.#smallest;
            const isHollow = this.#smallest < Infinity && size < this.#smallest / HOLLOW_PART;
            return isHollow ? 'the download is next to empty' : undefined;
        } catch {
            return 'the download failed';
        }
    }
}
