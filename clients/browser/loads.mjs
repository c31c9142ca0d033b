// Follows the documents and downloads of a tab. No `not` can name the browser's own error in place of one, and a
// task may well end on it.
import { withoutIds } from './call.mjs';
import { Downloads } from './downloads.mjs';
import { isHabit } from './habits.mjs';
import { now } from './tell.mjs';

const ERROR_STAYS = 1000; // from the first look at it, since a task may go on to the next page at once

export class Loads {
    /** @type {string | undefined} */ #documentError;
    /** @type {{ text: string, until?: number } | undefined} The latest of those. */ #passingError;
    /** @type {string | undefined} No later document makes that good. */ #downloadError;
    /** @type {Set<string>} All that went wrong, also by habit. */ oddities = new Set();
    #isRehearsing;

    /** @param {() => boolean} isRehearsing */
    constructor(isRehearsing) {
        this.#isRehearsing = isRehearsing;
        this.downloads = new Downloads((url, failure) => {
            this.#downloadError ??= this.#errorOf(url, failure);
        });
    }

    get error() {
        const passing = this.#passingError;
        const isInMind = passing && (passing.until ??= now() + ERROR_STAYS) > now();
        return this.#documentError ?? (isInMind ? passing.text : this.#downloadError);
    }

    forget() {
        this.#documentError = this.#passingError = this.#downloadError = undefined;
        this.oddities.clear();
        this.downloads.forget();
    }

    /** Returns the error, unless it is a habit of that path. @param {string} url @param {string} failure */
    #errorOf(url, failure) {
        const { pathname } = new URL(url);
        const kind = `${withoutIds(pathname)} ${failure}`;
        this.oddities.add(kind);
        return this.#isRehearsing() || isHabit(kind) ? undefined : `${pathname}: ${failure}`;
    }

    /** @param {string} [text] of the error that the latest document is, if it is one */
    #show(text) {
        this.#documentError = text;
        this.#passingError = text === undefined ? this.#passingError : { text };
    }

    /** @param {import('playwright-core').Page} page */
    listen(page) {
        const isLoad = (/** @type {import('playwright-core').Request} */ request) =>
            request.isNavigationRequest() && request.frame() === page.mainFrame();
        page.on('response', (response) => {
            if (isLoad(response.request())) {
                const status = response.status();
                this.#show(status >= 400 ? this.#errorOf(response.url(), `status ${status}`) : undefined);
            }
        });
        page.on('requestfailed', (request) => {
            const failure = request.failure()?.errorText ?? 'it failed';
            // A load is aborted by the next one, and where it turns out to be a download.
            if (isLoad(request) && failure !== 'net::ERR_ABORTED') {
                this.#show(this.#errorOf(request.url(), failure));
            }
        });
    }
}
