// Finds the error that `not` names. A name that never matches would let every run pass, so it is read in each way
// that it may have been meant.
import { SELECTOR, findText, read } from './screen.mjs';

/** @typedef {import('playwright-core').Page} Page */

const TAGGED = /^\s*([a-z].*)?([.#[-][a-zA-Z_]|>)/; // such as "form .error" or "mat-error", but no bare word
const PATTERN = /^\/(.+)\/(i?)$/;
const QUOTED = /^text=(["'])(.*)\1$/;

/** @param {string} text */
const escaped = (text) => text.trim().replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace(/\s+/g, ' ');

/** People type another apostrophe than pages print. @param {string} source of a pattern */
const withAnyApostrophe = (source) =>
    source.replace(/\\.|\[(\\.|[^\]])*]|['’]/g, (part) => (part.length === 1 ? "['’]" : part));

/** Gives the name as a pattern for a text with single blanks. @param {string} name */
function wordsOf(name) {
    const text = name.replace(/^text=/, '');
    const [, pattern, flags] = text.match(PATTERN) ?? [];
    const whole = name.match(QUOTED)?.[2];
    return whole === undefined ? new RegExp(withAnyApostrophe(pattern ?? escaped(text)), flags ?? 'i')
        : new RegExp(`^${withAnyApostrophe(escaped(whole))}$`);
}

/** @param {string} text of a dialog @param {string} name */
export const saysError = (text, name) => wordsOf(name).test(text.trim().replace(/\s+/g, ' '));

/** Playwright holds a pattern against the source, where any white space may lie between two words, and none between
 * two lines or boxes. People read one blank. @param {Page} page @param {RegExp} words */
async function readAcrossLines(page, words) {
    const rewritten = (/** @type {Record<string, string>} */ signs, flags = words.flags) => new RegExp(
        words.source.replace(/\\.|\[(\\.|[^\]])*]|[ ^$]/g, (part) => signs[part] ?? part), `${flags}s`);
    const find = (/** @type {string} */ flags) =>
        page.getByText(rewritten({ ' ': '(?:\\s*)', '^': '^\\s*', $: '\\s*$' }, flags));
    // A style may draw the letters in another case.
    const { content } = await read(words.ignoreCase ? find('i') : find('').or(find('i')), words);
    return content?.replace(/\s+/g, ' ').match(rewritten({ '^': '', $: '' }))?.[0];
}

/** Gives what is seen of the error, if anything. @param {Page} page @param {string} name */
export async function readError(page, name) {
    if (PATTERN.test(name.replace(/^text=/, ''))) {
        const { content } = await read(page.locator(name.replace(/^(text=)?/, 'text=')));
        return content ?? readAcrossLines(page, wordsOf(name));
    }
    const words = wordsOf(name);
    const { content } = await read(findText(page, name), words);
    if (content !== undefined || (SELECTOR.test(name) && !name.startsWith('text='))) {
        return content;
    }
    // What is no valid selector was a text after all.
    const tagged = name.split(/,(?![^(]*\))/).every((part) => TAGGED.test(part))
        ? await read(page.locator(`css=${name}`), words).catch(() => undefined) : undefined;
    return tagged?.content ?? (/[ ']/.test(words.source) ? readAcrossLines(page, words) : undefined);
}
