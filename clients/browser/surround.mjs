// What the browser shows around a page or in its place: an error in place of a document, and downloads. No `not`
// can name these, and a task may well end on them.
import { now } from './tell.mjs';

export class Surround {
    /** @type {string | undefined} What has gone wrong since the last load. */ error;
    /** @type {Set<import('playwright-core').Download>} */ downloads = new Set();
    downloadedAt = 0;
    /** @type {Set<string>} What goes wrong with all nodes well, such as a router's page with status 404. */
    #usual = new Set();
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
            const failure = await download.failure().catch(() => null);
            if (this.downloads.delete(download)) {
                this.downloadedAt = now();
                if (failure !== null) {
                    this.#end(download.url(), 'the download failed');
                }
            }
        });
    }
}
