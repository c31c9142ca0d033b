// A browser keeps the answer to a preflight for minutes, so its calls go on where those of a newcomer are refused. At
// the end the preflights of the calls that still bring data are therefore asked once more.
import { now, oneLine, tell } from './tell.mjs';

const CALLS_MAX = 16;
const ANSWER_WITHIN = 1000;
const REFUSALS = 5; // in a row, since a node may be told to fail a share of its requests

/** @type {Map<string, [string, string][]>} The headers of each preflight of any tab, by URL. */
const preflights = new Map();
/** @type {Map<string, { url: string, at: number }>} Where and when each call last brought data. */
const uses = new Map();

/** @param {import('./call.mjs').Request} request one with the method OPTIONS */
export function notePreflight({ url, headers = {} }) {
    const own = Object.entries(headers).filter(([name]) => /^(origin|access-control-request-.*)$/i.test(name));
    if (own.some(([name]) => /method$/i.test(name))) {
        preflights.set(url, own);
    }
}

/** @param {import('./call.mjs').Call} call one that has brought data */
export function noteUse({ pattern, url }) {
    uses.set(pattern, { url, at: now() });
}

/** Returns how the preflight was refused, if it was. Where no answer comes, the page's own calls tell more.
 * @param {string} url @param {AbortSignal} signal */
async function findRefusal(url, signal) {
    const answer = await fetch(url, { method: 'OPTIONS', headers: preflights.get(url), redirect: 'manual', signal });
    await answer.body?.cancel();
    if (!answer.ok) {
        return `${answer.status}`;
    }
    return answer.headers.has('access-control-allow-origin') ? undefined : 'no Access-Control-Allow-Origin';
}

/** @param {string} pattern @param {string} url */
async function tellIfRefused(pattern, url) {
    const signal = AbortSignal.timeout(ANSWER_WITHIN);
    let refusal;
    for (let count = 0; count < REFUSALS; count++) {
        refusal = await findRefusal(url, signal).catch(() => undefined);
        if (refusal === undefined) {
            return;
        }
    }
    tell(0, 'unwelcome', { text: oneLine(`${pattern} gets ${refusal}`) });
}

/** @param {number} faultAt when the last fault came */
export async function askKeptPreflights(faultAt) {
    const kept = [...uses].filter(([, { url, at }]) => at > faultAt && preflights.has(url));
    await Promise.all(kept.slice(0, CALLS_MAX).map(([pattern, { url }]) => tellIfRefused(pattern, url)));
}
