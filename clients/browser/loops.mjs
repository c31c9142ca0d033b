// Notices that a page sends one request again and again without a pause.
import { withoutAttempt } from './call.mjs';

const LOOP = { count: 40, within: 3000 };
// The time or a random number in a query only keeps caches away. Under another name the time may be a cursor ...
const CACHE_BUSTER = /(?<=[?&])(((_|_?t|cb|nocache|cachebust\w*)=)?1\d{12}|(\w+=)?0\.\d{12,})(?=&|$)/gi;
// ... but not in a request that keeps failing.
const MILLISECONDS = /(?<!\d)1\d{12}(?!\d)/g;
const PRESENT_WITHIN = 10_000;
const KEPT = 500;

/** @typedef {import('./call.mjs').Call} Call */

/** @param {string} text */
const withoutPresent = (text) =>
    text.replace(MILLISECONDS, (time) => (Math.abs(Date.now() - Number(time)) < PRESENT_WITHIN ? '' : time));

export class Loops {
    /** @type {{ call: Call, exact: string, timeless: string }[]} */ #sent = [];
    /** @type {string | undefined} What was asked in a loop since the page was loaded. */ found;

    forget() {
        [this.#sent, this.found] = [[], undefined];
    }

    /** A live picture may be loaded many times a second, so what an element asks for counts only if it has failed.
     * @param {Call} call @param {{ url: string, method: string, postData?: string }} request */
    add(call, { method, url, postData }) {
        const isAsked = call.isWanted || call.isScripted;
        if (!isAsked && !call.isPart && call.node === undefined) {
            return;
        }
        const exact = `${method} ${url.replace(CACHE_BUSTER, '')} ${postData}`;
        const timeless = withoutPresent(`${method} ${withoutAttempt(url).replace(CACHE_BUSTER, '')} ${postData}`);
        this.#sent = this.#sent.filter((sent) => sent.call.begunAt > call.begunAt - LOOP.within).slice(-KEPT);
        const same = this.#sent.filter((sent) =>
            (isAsked && sent.exact === exact) || (sent.call.failure && sent.timeless === timeless));
        this.#sent.push({ call, exact, timeless });
        if (same.length + 1 >= LOOP.count) {
            const took = Math.round(call.begunAt - same[0].call.begunAt);
            this.found ??= `${call.name} to ${call.place} ${same.length + 1} times in ${took} ms`;
        }
    }
}
