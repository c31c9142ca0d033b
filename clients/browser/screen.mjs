// Finds things in a page by what people call them, and learns from the page itself when they changed: a wait is
// then as exact as the page's own clock, however seldom anybody looks.
import { now, oneLine } from './tell.mjs';

/** @typedef {import('playwright-core').Page} Page @typedef {import('playwright-core').Locator} Locator */

export const SELECTOR = /^((css|text|role|xpath|id|data-testid)=|[#.][a-z_]|[a-z]*\[[a-z]|\/\/)/i;

/** Runs in each document before its own scripts. */
export function recordChanges() {
    /** @type {{ node: Node, at: number }[]} */
    const changes = [];
    Object.defineProperty(window, 'basculeChanges', { value: changes });
    new MutationObserver((records) => {
        const at = Date.now();
        for (const { target, addedNodes } of records) {
            (addedNodes.length > 0 ? addedNodes : [target]).forEach((node) => changes.push({ node, at }));
        }
        changes.splice(0, changes.length - 1000);
    }).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
}

/** @param {Page} page @param {string} name */
export const findText = (page, name) => (SELECTOR.test(name) ? page.locator(name) : page.getByText(name));

/** Waits for any of the candidates, and gives the first that is there. @param {Locator[]} candidates */
export async function firstOf(candidates) {
    const visible = candidates.map((candidate) => candidate.locator('visible=true').first());
    for (;;) {
        for (const candidate of visible) {
            if (await candidate.count() > 0) {
                return candidate;
            }
        }
        await visible.reduce((all, candidate) => all.or(candidate)).first().waitFor();
    }
}

/** Could one of them be used now? A page that is just being replaced has none. @param {Locator[]} candidates */
export async function isAnyUsable(candidates) {
    const any = candidates.reduce((all, candidate) => all.or(candidate)).locator('visible=true');
    return any.evaluateAll((found) => found.some((one) => !one.matches(':disabled'))).catch(() => false);
}

/** @param {Page} page @param {string} name */
export const fieldsNamed = (page, name) => (SELECTOR.test(name) ? [page.locator(name)] : [
    page.getByLabel(name, { exact: true }),
    page.getByLabel(name).and(page.locator('input, textarea')),
    page.getByPlaceholder(name),
    page.locator(['name', 'id', 'type'].map((key) => `input[${key}=${JSON.stringify(name)} i]`).join()),
]);

/** @param {Page} page @param {string} name */
export const buttonsNamed = (page, name) => (SELECTOR.test(name) ? [page.locator(name)] : [
    page.getByRole('button', { name, exact: true }),
    page.getByRole('button', { name }),
    page.getByRole('link', { name }),
]);

/**
 * Gives what the visible ones of these elements show, and when that changed last. `content` is undefined if none is.
 * It has the text of children that are transparent or folded away, so it is new only if `drawing` is new too.
 * @param {Locator} locator
 * @param {RegExp} [words] Those of an error. A text finds only the innermost element, which may be hidden. One around
 *     it that has these words itself counts too.
 */
export async function read(locator, words) {
    const { content, drawing, at } = await locator.evaluateAll((found, wanted) => {
        /** @param {Element} element @returns {Element[]} */
        const parentsOf = ({ parentElement }) => (parentElement ? [parentElement, ...parentsOf(parentElement)] : []);
        const all = [...found, ...found.flatMap(parentsOf).filter(({ childNodes }) =>
            [...childNodes].some((node) => node instanceof Text && wanted?.test(node.data.replace(/\s+/g, ' '))))];
        /** A popover or dialog lies above the page, however transparent its parents are.
         * @param {Element | null} element @returns {boolean} */
        const liesOnTop = (element) => element !== null && getComputedStyle(element).opacity !== '0' &&
            (element.matches(':popover-open, :modal') || liesOnTop(element.parentElement));
        /** @param {Element} element */
        const isDrawn = (element) =>
            element.checkVisibility({ checkVisibilityCSS: true, checkOpacity: !liesOnTop(element) });
        /** @param {Element | Text} node @returns {Element | undefined} */
        const boxAround = (node) => {
            const around = node.assignedSlot ?? node.parentElement ?? Reflect.get(node.getRootNode(), 'host');
            return around && getComputedStyle(around).display === 'contents' ? boxAround(around) : around;
        };
        /** @param {Node} node */
        const isSeenText = (node) => {
            const range = new Range();
            range.selectNode(node);
            const box = node instanceof Text && range.getBoundingClientRect().height > 1 && boxAround(node);
            return Boolean(box && isDrawn(box));
        };
        /** @param {Element} element */
        const hasPlacedContent = (element) => isDrawn(element) && ['::before', '::after'].some((part) => {
            const { content, position, display, visibility, opacity } = getComputedStyle(element, part);
            return !['none', '""'].includes(content) && ['fixed', 'absolute'].includes(position) &&
                display !== 'none' && visibility === 'visible' && opacity !== '0';
        });
        /** A backdrop that was left behind takes every click, however transparent it is. @param {Element} element */
        const blocksPage = (element) =>
            [0.2, 0.8].every((part) => document.elementFromPoint(innerWidth * part, innerHeight * part) === element);
        /** The frame around a toast often has no size of its own, and a web component no box at all.
         * @param {Element} element @returns {boolean} */
        const isSeen = (element) => {
            const { width, height } = element.getBoundingClientRect();
            const { overflow, clip } = getComputedStyle(element);
            const list = element instanceof HTMLOptionElement && element.selected && element.closest('select');
            if (list || (width > 1 && height > 1 && isDrawn(element))) {
                return !list || isSeen(list);
            }
            const inner = [...element.childNodes, ...element.shadowRoot?.childNodes ?? []];
            return overflow === 'visible' && clip === 'auto' && ((wanted !== undefined && hasPlacedContent(element)) ||
                inner.some((node) => (node instanceof Element ? isSeen(node) : isSeenText(node))));
        };
        /** A box that has collapsed hides what is in it, but for what is placed by a box further out.
         * @param {Element} element @returns {boolean} */
        const isFoldedAway = (element) => {
            const { position } = getComputedStyle(element);
            const box = position === 'absolute' && element instanceof HTMLElement ? element.offsetParent
                : element.parentElement;
            if (position === 'fixed' || box === null || box === document.body) {
                return false;
            }
            const { width, height } = box.getBoundingClientRect();
            const { overflowX, overflowY, display } = getComputedStyle(box);
            const clips = (width <= 1 && overflowX !== 'visible') || (height <= 1 && overflowY !== 'visible');
            return (clips && display !== 'contents' && display !== 'inline') || isFoldedAway(box);
        };
        /** @param {Node} node @returns {string} */
        const drawingOf = (node) => {
            if (!(node instanceof Element)) {
                const box = node instanceof Text && node.data.trim() !== '' && isSeenText(node) && boxAround(node);
                return box && isSeen(box) && !isFoldedAway(box) ? node.textContent ?? '' : '';
            }
            // A bar, a wheel of digits or a chart may stand for a text that only screen readers get.
            const shape = node instanceof SVGSVGElement ? node.outerHTML
                : node instanceof HTMLCanvasElement ? node.parentElement?.textContent
                    : Reflect.get(node, 'currentSrc') || Reflect.get(node, 'value') || node.getAttribute('style');
            const generated = ['::before', '::after'].map((part) => getComputedStyle(node, part).content);
            return [...isSeen(node) ? [shape, ...generated] : [],
                ...[...node.childNodes, ...node.shadowRoot?.childNodes ?? []].map(drawingOf)].join('');
        };
        const elements = all.filter((element) =>
            (isSeen(element) && !isFoldedAway(element)) || (wanted !== undefined && blocksPage(element)));
        const contents = elements.map((element) => (element instanceof HTMLCanvasElement ? element.toDataURL()
            : Reflect.get(element, 'innerText') || Reflect.get(element, 'value') || element.outerHTML));
        // Looking so closely at a large table would keep the page waiting.
        const isSmall = elements.reduce((sum, one) => sum + 1 + one.querySelectorAll('*').length, 0) <= 200;
        const drawings = elements.map((element, index) =>
            (isSmall && element.tagName !== 'HTML' && Reflect.get(element, 'innerText') ? drawingOf(element)
                : contents[index]));
        /** @type {{ node: Node, at: number }[]} */
        const changes = Reflect.get(window, 'basculeChanges') ?? [];
        const theirs = changes.filter(({ node }) => elements.some((one) => one.contains(node) || node.contains(one)));
        return {
            content: elements.length > 0 ? contents.join(' ') : undefined,
            drawing: drawings.join(' '),
            at: theirs.at(-1)?.at ?? 0,
        };
    }, words);
    return { content, drawing, at: now() - (Date.now() - at) };
}

/** Gives the beginning of the page's text, and whether it shows nothing at all. @param {Page} page */
export async function overview(page) {
    const { text, hasShapes } = await page.evaluate(() => ({
        text: document.body?.innerText.trim().slice(0, 160) ?? '',
        hasShapes: document.getAnimations().length > 0 ||
            Array.from(document.querySelectorAll('img, svg, canvas, video, input, button, iframe'))
                .some((element) => element.checkVisibility()),
    }));
    return { text: oneLine(text), isBlank: text === '' && !hasShapes };
}
