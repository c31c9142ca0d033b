// What can be seen of a module, found out before anything counts: another copy of it, in a thread of its own, asks
// nodes that are not there, one of which refuses every connection. What is announced was seen to work here.
import { setTimeout as pause } from 'node:timers/promises';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { boundedConsole } from '../common/log.mjs';
import { Beliefs } from './beliefs.mjs';
import { prepareGlobals } from './browser.mjs';
import { Fetches } from './fetches.mjs';
import { openService } from './service.mjs';
import { nodeOf, readStatus } from './status.mjs';

const PATIENCE_MS = 1000;
const LIMIT_MS = 5000; // of a module that does not come back
const TIMES_FASTER = 50; // so that health checks and pauses between attempts come to pass
const AT_ONCE = 200; // requests before there are pauses between them

/**
 * @typedef {import('../common/bascule.mjs').Node} Node
 * @typedef {{ text: string, nodes: Node[], options: import('./service.mjs').Options }} Play
 *
 * @typedef {object} Finding
 * @property {boolean} status tells of each node
 * @property {boolean} [hasActive] it names the node that is in use
 * @property {string} [statusTrouble] why it does not
 * @property {boolean} statusAsks the nodes
 * @property {boolean} telemetry the failure of the node was told
 * @property {string[]} passing methods of requests whose headers the module passes on
 */

/** @type {Finding} */
const NOTHING = { status: false, statusAsks: false, telemetry: false, passing: [] };

/**
 * @param {Play} play
 * @returns {Promise<Finding>}
 */
export function rehearse(play) {
    return new Promise((resolve) => {
        let finding = NOTHING;
        const worker = new Worker(new URL(import.meta.url), { workerData: play });
        const timer = setTimeout(() => void worker.terminate(), LIMIT_MS);
        worker.on('message', (found) => {
            finding = found;
        });
        worker.on('error', (error) => console.error('rehearsal:', error));
        worker.on('exit', () => {
            clearTimeout(timer);
            resolve(finding);
        });
    });
}

function hurry() {
    const { setTimeout, setInterval } = globalThis;
    const { now } = Date;
    const begin = now();
    Date.now = () => begin + (now() - begin) * TIMES_FASTER;
    Object.assign(globalThis, {
        /** @param {() => void} run @param {number} ms @param {unknown[]} args */
        setTimeout: (run, ms = 0, ...args) => setTimeout(run, ms / TIMES_FASTER, ...args),
        /** @param {() => void} run @param {number} ms @param {unknown[]} args */
        setInterval: (run, ms = 0, ...args) => setInterval(run, ms / TIMES_FASTER, ...args),
    });
}

/**
 * @param {Play} play
 * @param {(finding: Finding) => void} report
 */
async function perform({ text, nodes, options }, report) {
    const finding = { ...NOTHING };
    /** @type {import('./fetches.mjs').Caller} */
    let caller = { path: '/', method: 'GET', attempts: [] };
    /** The first that a caller asks. @type {string | undefined} */
    let dead;
    const fetches = new Fetches(async (resource) => {
        dead ??= caller.attempts[0]?.node;
        if (dead && nodeOf(nodes, resource instanceof Request ? resource.url : String(resource))?.name === dead) {
            const cause = Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' });
            throw new TypeError('fetch failed', { cause });
        }
        return Response.json({ status: 'UP' });
    }, (url) => nodeOf(nodes, url)?.name);
    prepareGlobals(fetches);
    hurry();
    const service = await openService(text, options, {});

    const status = async () => readStatus(await service[options.status](), nodes, options.fields);
    if (typeof service[options.status] === 'function') {
        const before = fetches.count;
        try {
            finding.hasActive = (await status()).active !== undefined;
            finding.status = true;
        } catch (error) {
            finding.statusTrouble = String(error);
        }
        finding.statusAsks = fetches.count > before;
        report(finding);
    }

    /** @type {string | undefined} */
    let failed;
    const readable = finding.status && !finding.statusAsks ? status : undefined;
    const beliefs = new Beliefs({ service, nodes, members: options, fetches, status: readable }, (line) => {
        failed ??= line.state === 'failed' ? line.name : undefined;
    });
    const end = performance.now() + PATIENCE_MS;
    for (let i = 0; failed === undefined && performance.now() < end; i++) {
        caller = { path: '/', method: 'GET', requestId: 'rehearsal', attempts: [] };
        const init = { method: 'GET', headers: { 'X-Request-Id': 'rehearsal' } };
        await fetches.serve(caller, async () => service[options.request]('/', init)).catch(() => {});
        await pause(i < AT_ONCE ? 0 : 10);
        beliefs.look();
    }
    finding.telemetry = failed !== undefined && failed === dead;
    finding.passing = [...fetches.passing];
    report(finding);
}

if (!isMainThread) {
    globalThis.console = boundedConsole(() => {}); // what the copy writes is of no interest
    await perform(workerData, (finding) => parentPort?.postMessage(finding));
    process.exit();
}
