// What the driver is told, and how it tells what it sees (harness/world/exec/page.h).
import { stripVTControlCharacters } from 'node:util';
import { say } from '../common/bascule.mjs';

const TEXT_MAX = 400;

/**
 * @typedef {object} Options the keys of `page` (docs/your-page.md); times are milliseconds
 * @property {string} [open]
 * @property {[string, string][]} fill
 * @property {string} [click]
 * @property {string} [task]
 * @property {string} [see]
 * @property {string} [not]
 * @property {string} [changes]
 * @property {string} [from]
 * @property {[string, string][]} storage
 * @property {string} [session]
 * @property {string[]} heartbeats the words of messages that say only that their server lives
 * @property {string[]} typeMembers the members of a message that may hold such a word
 * @property {boolean} named every node tells its name in its answers
 * @property {number} faults how many the scenario has
 * @property {number} onsets likewise, with each phase of a flap and each turn of an upgrade
 * @property {number} lasts the run, with its warm-up
 * @property {number} tabs
 * @property {number} every
 * @property {number} patience
 * @property {number} allowed a longer wait disturbs people
 * @property {number} port of the page's web server
 * @property {number[]} services the ports of all services
 * @property {{ name: string, url: string }[]} nodes
 *
 * @typedef {{ reason: string, text: string }} Flaw
 */

/** Milliseconds of CLOCK_MONOTONIC, which bascule and the browser go by as well. */
export const now = () => Number(process.hrtime.bigint()) / 1e6;

/** @param {number} tab @param {string} sign @param {object} [facts] */
export function tell(tab, sign, facts) {
    say({ ev: 'page', tab, sign, at: now(), ...facts });
}

/** Returns a text or an error as one short line. @param {unknown} what */
export function oneLine(what) {
    const text = what instanceof Error ? what.message.split('\n')[0] : String(what);
    const line = stripVTControlCharacters(text).replace(/\s+/g, ' ').trim();
    return Buffer.from(line.length > TEXT_MAX ? `${line.slice(0, TEXT_MAX)} ...` : line).toString();
}

/**
 * Gives what the promise gives, or undefined after that many milliseconds.
 * @template T @param {number} limit @param {Promise<T>} promise @returns {Promise<T | undefined>}
 */
export function within(limit, promise) {
    return new Promise((resolve, reject) => {
        const timer = setTimeout(resolve, Math.max(limit, 0), undefined);
        promise.then(resolve, reject).finally(() => clearTimeout(timer));
    });
}
