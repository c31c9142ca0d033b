// The client program of a scenario whose client is a page. bascule starts it as
//   node driver.mjs BROWSER PLAYWRIGHT PRIVATE-FOLDER
// It tells what it sees; figures and verdict are bascule's.
//   person.mjs     repeats the task         tab.mjs       a tab and its pictures
//   screen.mjs     finds things in a page   network.mjs   follows the page's requests
//   flaws.mjs      says why it is unwell    call.mjs      says what a request is
//   owed.mjs       knows what is missing    loads.mjs     sees error pages
//   stand-ins.mjs  knows a proxy's answers  starving.mjs  notices when the browser does not get to run
//   pictures.mjs   sees broken pictures     dropped.mjs   misses what is asked for once
//   contents.mjs   knows useless data       errors.mjs    finds what `not` names
//   loops.mjs      finds requests in a loop choices.mjs   sees whether a page keeps to one node
//   early-visitor.mjs  has the page open before each fault
//   watched-page.mjs   is the open page that may break late
//   batches.mjs        misses one of several calls with new ids
//   never-answered.mjs misses a call that has only ever failed
//   lost-turns.mjs     misses a frequent call that fails every other time
//   detours.mjs        follows the parts of a page through redirects
//   eyes.mjs           sees whether the task is done
//   own-calls.mjs      tells the task's calls from polls and a status bar
//   downloads.mjs      waits for files, and weighs them
//   habits.mjs         tells what a page always does from errors
//   preflights.mjs     asks those again that the browser has kept
//   storage.mjs        puts cookies and storage back
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { say } from '../common/bascule.mjs';
import { hostsWithinReach } from './call.mjs';
import { EarlyVisitor, countEarlyPages } from './early-visitor.mjs';
import { Person, canLieOpen } from './person.mjs';
import { askKeptPreflights } from './preflights.mjs';
import { watchStarving } from './starving.mjs';
import { Tab } from './tab.mjs';
import { now, oneLine, tell, within } from './tell.mjs';

const READY_WITHIN = 52_000; // bascule waits for a minute, and wants to hear why in that time
// Chromium draws its own bars by pages, which costs a second although nobody sees them. This list replaces that of
// Playwright, whose entries that bear on a page come last.
const FEATURES_OFF = ['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'PreloadTopChromeWebUI', 'InitialWebUI',
    'AvoidUnnecessaryBeforeUnloadCheckSync', 'BoundaryEventDispatchTracksNodeRemoval', 'HttpsUpgrades', 'MediaRouter',
    'OptimizationHints', 'PaintHolding', 'RenderDocument', 'Translate'];

const [executablePath, playwright, folder] = process.argv.slice(2);
// The browser's files go where bascule removes them, whatever ends the run.
Object.assign(process.env, { TMPDIR: folder, XDG_CONFIG_HOME: folder, XDG_CACHE_HOME: folder });
/** @type {typeof import('playwright-core')} */
const { chromium } = createRequire(import.meta.url)(playwright);

/** @type {Person[]} */
const people = [];
/** @type {EarlyVisitor | undefined} */
let visitor;
let isUnrepeated = false; // The task's button was there once more, and a click on it brought nothing.
let faultAt = Infinity; // the last one
let tellStarving = () => {};

/** bascule ends the run when it hears this. @param {import('./tell.mjs').Flaw} flaw */
const giveUp = (flaw) => tell(0, 'flaw', { ...flaw, fatal: true });

/** @param {unknown} error */
function die(error) {
    console.error(error);
    giveUp({ reason: 'browser_died', text: `the browser could not go on: ${oneLine(error)}` });
}

/** @param {{ url: string }[]} nodes */
function launch(nodes) {
    const rules = ['MAP * ~NOTFOUND', ...hostsWithinReach(nodes).map((host) => `EXCLUDE ${host}`)];
    return chromium.launch({
        executablePath,
        args: [`--host-resolver-rules=${rules.join()}`, '--no-proxy-server', '--disable-gpu',
            `--disable-features=${FEATURES_OFF.join()}`],
    });
}

/** @param {string} file */
async function loadTask(file) {
    const task = (await import(pathToFileURL(file).href)).default;
    if (typeof task !== 'function') {
        throw new Error('it needs "export default async function (page) { ... }"');
    }
    return task;
}

/** @param {import('./tell.mjs').Options} options */
async function start(options) {
    const limit = now() + READY_WITHIN;
    let task;
    try {
        task = options.task && await loadTask(options.task);
    } catch (error) {
        return giveUp({ reason: 'page_not_ready', text: `${options.task} is no task: ${oneLine(error)}` });
    }
    const browser = await launch(options.nodes);
    browser.on('disconnected', () => die('it has ended'));
    const starving = await watchStarving(browser);
    tellStarving = starving.tell;
    const earlyPages = [];
    let hasRegular = false;
    for (let number = 0; number < options.tabs + countEarlyPages(options) + Number(hasRegular); number++) {
        const isVisitor = number >= options.tabs;
        const person = new Person(await Tab.open(browser, isVisitor ? 0 : number, options, die), options, task);
        person.tab.tellsCalls = !isVisitor;
        const flaw = await person.rehearse(limit, starving);
        if (flaw || number === 0) {
            await person.tab.photograph(flaw ? 'worst' : 'before');
        }
        if (flaw) {
            return giveUp(flaw);
        }
        if (number === options.tabs && canLieOpen(options) && await person.canBeginTask()) {
            hasRegular = await person.rehearseReuse(starving);
            isUnrepeated = !hasRegular;
        }
        if (isVisitor) {
            earlyPages.push(person);
        } else {
            people.push(person);
        }
    }
    if (earlyPages.length > 0) {
        const regular = hasRegular ? earlyPages.pop() : undefined;
        visitor = new EarlyVisitor(earlyPages, regular);
        if (!await visitor.arrive(limit)) {
            const reason = starving.sum() > options.patience ? 'browser_starved' : 'page_not_ready';
            return giveUp({ reason, text: 'the pages that lie open for the faults did not load within a minute' });
        }
        people[0].afterTask = visitor.clickIfDue.bind(visitor);
    }
    say({ ev: 'ready' });
    await Promise.all(people.map((person) => person.repeat()));
}

for await (const line of createInterface({ input: process.stdin })) {
    const order = JSON.parse(line);
    if (order.op === 'start') {
        start({ ...order.options, nodes: order.nodes }).catch(die);
    } else if (order.op === 'fault') {
        faultAt = now();
        visitor?.hearOfFault();
    } else if (order.op === 'stop' && people.length > 0) {
        tellStarving();
        if (isUnrepeated) {
            tell(0, 'unrepeated');
        }
        const endings = [visitor?.stop(), ...people.map((person) => person.stop()), askKeptPreflights(faultAt)];
        await within(2000, Promise.all(endings));
        await people[0].tab.photograph('after');
    }
}
// Playwright kills the browser at the exit. If this process is killed, the browser ends with its pipe.
setImmediate(() => process.stdout.write('', () => process.exit(0)));
