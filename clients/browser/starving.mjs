// Notices when the browser does not get to run, so that nobody blames the page for that. A page that keeps its
// thread busy is running, and shows in neither of the two signs: the kernel counts for how long each thread waited
// for a processor, and a browser that stands still answers no question.
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { now, tell } from './tell.mjs';

const PERIOD = 250;
// Starving for half of this time explains an error at its end, since the page's own time limits run on meanwhile.
const BEFORE_ERROR = 2000;
// Each step of a task passes through these threads and the main ones, one after the other.
const RELAYS = /IOT|DevToolsPipe|^Compositor|VizCompositor/;

/** @type {Map<string, boolean>} */
const isRelay = new Map();

/** Returns the milliseconds that each such thread has waited in its life. @param {number[]} processes */
function readWaits(processes) {
    const waits = new Map();
    for (const id of processes) {
        try {
            for (const thread of readdirSync(`/proc/${id}/task`)) {
                const read = (/** @type {string} */ name) => readFileSync(`/proc/${id}/task/${thread}/${name}`, 'utf8');
                if (!isRelay.has(thread)) {
                    isRelay.set(thread, Number(thread) === id || RELAYS.test(read('comm')));
                }
                if (isRelay.get(thread)) {
                    waits.set(thread, Number(read('schedstat').split(' ')[1]) / 1e6);
                }
            }
        } catch {
            // The process has ended meanwhile.
        }
    }
    return waits;
}

/** @param {import('playwright-core').Browser} browser */
export async function watchStarving(browser) {
    const session = await browser.newBrowserCDPSession();
    const ask = async () =>
        [process.pid, ...(await session.send('SystemInfo.getProcessInfo')).processInfo.map(({ id }) => id)];
    let processes = await ask();
    let waits = readWaits(processes);
    let since = now();
    let sum = 0;
    /** @type {{ at: number, length: number }[]} */
    let lately = [];

    function account() {
        const [before, at] = [waits, now()];
        waits = readWaits(processes);
        const waited = [...waits].reduce((all, [thread, wait]) => all + wait - (before.get(thread) ?? wait), 0);
        const span = at - since;
        const length = Math.min(span, Math.max(waited, span - PERIOD));
        tell(0, 'starved', { at, span, length });
        sum += length;
        lately = [...lately.filter((spell) => spell.at > at - BEFORE_ERROR), { at, length }];
        since = at;
    }

    function explainsError() {
        account();
        return lately.reduce((all, { length }) => all + length, 0) >= BEFORE_ERROR / 2;
    }

    void (async () => {
        while (browser.isConnected()) {
            await sleep(PERIOD);
            processes = await ask().catch(() => []);
            account();
        }
    })();
    return { tell: account, sum: () => sum, explainsError };
}
