// The page of `bascule monitor`, with real nodes behind it.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { test } from 'node:test';
import { axeOfAll, onLivePage, phone } from './browser.mjs';
import { withMonitor } from './monitor-process.mjs';

const onMonitor = (given, options, look) => withMonitor(given,
    (monitor) => onLivePage(monitor.url.href, options, (page) => look(page, monitor)));
const card = (page, name) => page.getByRole('group', { name });
const shows = (where, words) => where.getByRole('status').getByText(words).waitFor();

// Goes to the button by the Tab key, and presses it by another one.
async function press(where, name, key = 'Enter') {
    const button = where.getByRole('button', { name, exact: true, disabled: false });
    const { keyboard } = button.page();
    const element = await button.elementHandle();
    for (let tabs = 0; !(await element.evaluate((it) => it === document.activeElement)); tabs++) {
        assert.ok(tabs < 60, `the keyboard does not reach ${name}`);
        const isBehind = await element.evaluate(
            (it) => it.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING);
        await keyboard.press(isBehind ? 'Shift+Tab' : 'Tab');
    }
    await keyboard.press(key);
}

const markup = '<img/src=x/onerror=alert(1)>';
const scripted = `name: scripted
traffic: {rate: 20/s, requests: [{path: "/api/raft/status?${markup}"}]}
faults:
  - {at: 1s, gray: backup-2}
  - {at: 2s, blackhole: backup-2}
`;

// On a busy machine the usual client may give the primary up before the click, which then meets nobody.
const patient = ['--target', '30s',
    '--set', 'client={attempt_timeout: 20s, connect_timeout: 20s, request_deadline: 30s, health_check: none}'];

async function killAndSave(page, monitor) {
    await card(page, 'primary').getByText('serves').waitFor();
    await card(page, 'primary').getByRole('button', { name: 'Kill' }).click();
    await shows(card(page, 'primary'), 'Down');
    await card(page, 'primary').getByText('failed').waitFor();
    await card(page, 'backup-1').getByText('serves').waitFor();
    await page.getByText('The client gave up primary').first().waitFor();
    await shows(page, 'target kept');
    await page.getByLabel('Name').fill('Primary dies.yaml');
    await page.keyboard.press('Enter');
    await shows(page, 'bascule run ./primary-dies.yaml');
    assert.equal(await page.textContent('#yaml'), readFileSync(join(monitor.folder, 'primary-dies.yaml'), 'utf8'));
    assert.match(await page.innerText('#untested'), /not tested yet/);
    // A monitor that hangs closes no connection.
    monitor.child.kill('SIGSTOP');
    await page.getByRole('alert').getByText('What you see is old').waitFor();
}

async function pressAll(page, monitor) {
    const node = card(page, 'primary');
    const did = (kind) => monitor.until(({ faults }) => faults.done[0]?.kind === kind);
    await press(card(page, 'backup-1'), 'Switch the client here');
    await did('switch_to');
    for (const [name, state = name] of [['Kill', 'Down'], ['Freeze', 'Frozen'], ['Slow'], ['Errors'], ['Cut off']]) {
        await press(node, name);
        await shows(node, state);
        await page.keyboard.press('Space');
        await shows(node, 'Up');
    }
    await press(node, 'Restart');
    await did('restart');
    await press(page, 'Reset the client’s marks');
    await did('reset_failed');
    for (const name of ['Play gray-1', 'Play all on schedule']) {
        await press(page, name);
        await shows(card(page, 'backup-2'), 'gray');
        await press(page, 'Heal all');
        await shows(card(page, 'backup-2'), 'Up');
    }
    await press(page, 'Save as scenario');
    await shows(page, 'Saved.');
    await press(page, 'Clear the list');
    await page.getByText('What you do to the nodes').waitFor();
    await press(page, 'Hold the display');
    const held = await page.textContent('main');
    const { now } = await monitor.until(() => true);
    await monitor.until((state) => state.now > now + 600);
    assert.equal(await page.textContent('main'), held);
    await press(page, 'Français');
    await shows(node, 'Actif');
}

async function lookInFrench(page, monitor) {
    await monitor.order('do', 'kill', 'primary');
    await monitor.order('do', 'slow', 'backup-2');
    await shows(card(page, 'primary'), 'Arrêté');
    await page.locator('#present').waitFor();
    await page.getByText(markup).first().waitFor();
    await page.getByLabel('Nom').fill(markup);
    await page.keyboard.press('Enter');
    await shows(page, 'Non enregistré');
    assert.equal(await page.locator('img').count(), 0);
    await page.getByRole('button', { name: 'Figer' }).click();
    for (const colorScheme of ['light', 'dark']) {
        await page.emulateMedia({ colorScheme });
        assert.deepEqual(await axeOfAll(page), []);
    }
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), phone.width);
}

async function askFromElsewhere(page, monitor) {
    const { origin, port } = monitor.url;
    const kill = `${origin}/do?what=kill&node=primary&token=${monitor.token}`;
    const other = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end(
        `<form method=post action="${kill}"><button>go</button></form><img src="${kill}"><iframe src="${monitor.url}">`));
    await once(other.listen(0, '127.0.0.1').unref(), 'listening');
    const statusOf = async (act) => (await Promise.all(
        [page.waitForResponse((response) => response.request().method() === 'POST'), act()]))[0].status();

    // A page that is left while it still fetches its texts throws an error.
    await card(page, 'primary').waitFor();
    await page.goto(`http://127.0.0.1:${other.address().port}`);
    assert.equal(await page.frames()[1].locator('#nodes').count(), 0);
    await page.evaluate((url) => fetch(url, { method: 'POST', mode: 'no-cors' }).catch(() => {}), kill);
    assert.equal(await statusOf(() => page.click('button')), 403);
    other.close();
    // Chromium takes each name below localhost for loopback.
    assert.equal((await page.goto(`http://other.localhost:${port}/`)).status(), 403);
    await page.goto(origin);
    await page.getByRole('alert').getByText('Open the whole address').waitFor();
    const post = (url) => page.evaluate(async (it) => (await fetch(it, { method: 'POST' })).status, url);
    assert.equal(await post('/do?what=kill&node=primary'), 403);
    // Had one of them got through, the node could not be killed again.
    assert.equal(await post(kill), 200);
}

export function testMonitor() {
    test('monitor: a click kills the primary, and that is saved',
        () => onMonitor({ options: patient }, {}, killAndSave));
    test('monitor: every button works by keyboard', () => onMonitor({ yaml: scripted }, {}, pressAll));
    test('monitor: on a French phone axe finds nothing, and text stays text',
        () => onMonitor({ yaml: scripted }, { locale: 'fr-FR', viewport: phone }, lookInFrench));
    test('monitor: no order from another page or without the token', () => onMonitor({}, {}, askFromElsewhere));
}
