// Misses a picture or recording that people have had and that is broken now. It looks at the elements, since requests
// do not tell everything: a 200 may be no picture, and a live picture may end with its node.
import { describeCall, withoutIds } from './call.mjs';
import { now, oneLine } from './tell.mjs';

const LOOK_EVERY = 400;

/** Runs in the page. @param {((HTMLImageElement | HTMLMediaElement) & { basculeMark?: number })[]} elements */
const describeElements = (elements) => elements.flatMap((one) => {
    const describe = (/** @type {string} */ type, /** @type {boolean} */ isDrawn) => (one.currentSrc.startsWith('http')
        ? [{ url: one.currentSrc, element: one.basculeMark ??= Math.random(), type, isDrawn }] : []);
    if (one instanceof HTMLImageElement) {
        return one.complete && one.checkVisibility() ? describe('Image', one.naturalWidth > 0) : [];
    }
    if (one.error === null) {
        return one.readyState > 0 ? describe('Media', true) : [];
    }
    // A page gives a player up by taking its address away, or by turning from a hidden one to a spare.
    const hasSpare = elements.some((other) => other instanceof HTMLMediaElement && other.readyState > 0 && !other.error);
    return one.getAttribute('src') === '' || (hasSpare && !one.checkVisibility()) ? [] : describe('Media', false);
});

export class Pictures {
    /** @type {Map<string, number | undefined>} Those that were drawn: since when is each broken? */
    #brokenSince = new Map();
    #lookedAt = -Infinity;

    /** @param {import('./tell.mjs').Options} options @param {(sign: string, facts: object) => void} note */
    constructor(options, note) {
        this.options = options;
        this.note = note;
    }

    /** @param {import('playwright-core').Page} page */
    async look(page) {
        if (now() < this.#lookedAt + LOOK_EVERY) {
            return;
        }
        this.#lookedAt = now();
        const shown = await page.locator('img, audio, video').evaluateAll(describeElements);
        const parts = shown.flatMap(({ url, element, type, isDrawn }) => {
            const request = { url, method: 'GET' };
            const { name, pattern, isPart } = describeCall(request, type, now(), this.options, new Set());
            // It is known by its element, else by its address, of which ever more may be new each time.
            const keys = [`${element} ${pattern}`, name + new URL(url).search, name, withoutIds(name)];
            return isPart ? [{ pattern, isDrawn, keys }] : [];
        });
        const drawn = new Set(parts.flatMap(({ isDrawn, keys }) => (isDrawn ? keys : [])));
        drawn.forEach((key) => this.#brokenSince.set(key, undefined));
        for (const { keys, pattern } of parts) {
            const key = keys.find((known) => this.#brokenSince.has(known));
            if (key !== undefined && !drawn.has(key)) {
                this.#miss(key, pattern);
            }
        }
    }

    /** @param {string} key @param {string} pattern */
    #miss(key, pattern) {
        const since = this.#brokenSince.get(key) ?? now();
        const isOverdue = now() > since + this.options.allowed;
        if (isOverdue) {
            this.note('unanswered', { at: now(), span: now() - since, text: oneLine(pattern), bytes: 0 });
        }
        this.#brokenSince.set(key, isOverdue ? now() : since);
    }
}
