// Each origin begins with what people would have there, and no more: origins.mjs FOLDER-WITH-PLAYWRIGHT CHROMIUM
// The browser is real. Only the origins of the pages matter, so no server stands behind them.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { TabStorage } from '../../clients/browser/storage.mjs';

const [folder, executablePath] = process.argv.slice(2);
const { chromium } = createRequire(`${folder}/`)('playwright-core');

const saved = (origin, name) => ({ origin, localStorage: [{ name, value: '1' }] });
writeFileSync('session.json',
    JSON.stringify({ origins: [saved('http://localhost:5173', 'shop'), saved('http://localhost:5175', 'login')] }));
const expected = {
    'localhost:5173': 'bascule,shop,token',
    '127.0.0.1:5173': 'bascule,shop,token',
    'localhost:5174': 'bascule',
    '127.0.0.2:5173': 'bascule',
    'localhost:5175': 'bascule,login',
};

const browser = await chromium.launch({ executablePath });
const context = await browser.newContext();
await context.route('**', (route) => route.fulfill({ body: 'a page' }));
await new TabStorage(context).prepare({ port: 5173, session: 'session.json', storage: [['token', '1']] });
const page = await context.newPage();
const found = {};
for (const host of Object.keys(expected)) {
    await page.goto(`http://${host}/`);
    found[host] = await page.evaluate(() => Object.keys(localStorage).sort().join());
}
await browser.close();
assert.deepEqual(found, expected);
