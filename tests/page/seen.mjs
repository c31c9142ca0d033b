// What people see has to be seen, and what is hidden from them must not be: seen.mjs FOLDER-WITH-PLAYWRIGHT CHROMIUM
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { readError, saysError } from '../../clients/browser/errors.mjs';
import { read } from '../../clients/browser/screen.mjs';

const [folder, executablePath] = process.argv.slice(2);
const { chromium } = createRequire(`${folder}/`)('playwright-core');

const alert = (style = '') => `<div role="alert" style="${style}">No server</div>`;
const box = (style, inner) => `<div style="${style}">${inner}</div>`;
const frame = (style, inner) => `<div role="alert" style="${style}">${inner}</div>`;
const shadow = (inner) => `<template shadowrootmode="open">${inner}</template>`;
const popover = (style) => `<div role="alert" popover="manual" style="${style}">No server</div>
    <script>document.querySelector('[popover]').showPopover()</script>`;
const collapsed = 'height: 0; overflow: hidden';

const seen = {
    'in two lines': "<p>Can't pay<br>(sorry)</p>",
    'in two boxes': "<div><h3>Can't pay</h3><p>(Sorry)</p></div>",
    'beside hidden details': "<p>Can't pay (sorry)<span hidden>Can't pay (sorry): trace</span></p>",
    'in a frame without size': frame('', box('position: fixed', 'No server')),
    'in a component without a box': frame('', `${shadow('<style>:host {display: contents}</style><slot></slot>')}No server`),
    'in a shadow': box('', `${shadow(frame('', '<slot></slot>'))}No server`),
    'fixed in a shadow': frame('', shadow(box('position: fixed', 'No server'))),
    'flowing out of a box without height': alert('height: 0'),
    'placed outside of a collapsed box': box(collapsed, alert('position: absolute; top: 0')),
    'fixed outside of a collapsed box': box(collapsed, alert('position: fixed')),
    'floating out of its line': `<span style="overflow: hidden">${alert('float: right')}</span>`,
    'in a parent without a box': box('display: contents; overflow: hidden', alert()),
    'behind a hidden twin': alert('display: none') + alert(),
    'in an inert part': `<div inert>${alert()}</div>`,
    'scrolled out of sight': box('height: 100px; overflow: auto', box('height: 300px', '') + alert()),
    'far below': box('height: 3000px', '') + box('content-visibility: auto', alert()),
    'as an icon': frame('', '<svg width="40" height="40"><circle r="20" cx="20" cy="20"/></svg>'),
    'as a style': `<style>[role]::after {content: "No server"}</style>${frame('', '')}`,
    'as a style that is placed apart': `<style>[role]::after {content: "No"; position: fixed}</style>${frame('', '')}`,
    'as a transparent backdrop that takes all clicks': frame('position: fixed; inset: 0; opacity: 0', ''),
    'as the chosen option': '<select><option role="alert">No server</option></select>',
    'visible in an invisible frame': frame('visibility: hidden', box('visibility: visible', 'No server')),
    'as a popover of a transparent parent': box(`opacity: 0; ${collapsed}`, popover('')),
};

const hidden = {
    'as one word': "<p>Can'tpay(sorry)</p>",
    'by half': "<div><h3>Can't pay</h3><p hidden>(sorry)</p></div>",
    'in hidden details alone': "<p>Paid<span hidden>Can't pay (sorry)</span></p>",
    'empty': frame('', ''),
    'not displayed': alert('display: none'),
    'invisible': alert('visibility: hidden'),
    'in a collapsed box': box(collapsed, alert()),
    'in a transparent box': box('opacity: 0', alert()),
    'as a transparent popover': popover('opacity: 0'),
    'for screen readers': alert('position: absolute; width: 1px; height: 1px; overflow: hidden'),
    'as a backdrop that lets clicks pass': frame('position: fixed; inset: 0; opacity: 0; pointer-events: none', ''),
    'as a style that has faded':
        `<style>[role]::after {content: "No"; position: fixed; opacity: 0}</style>${frame('', '')}`,
    'as another option': '<select><option>Paris</option><option role="alert">No server</option></select>',
};

const browser = await chromium.launch({ executablePath });
const page = await browser.newPage();
const mistaken = [];
for (const [name, html] of Object.entries({ ...seen, ...hidden })) {
    await page.goto(`data:text/html,${encodeURIComponent(`<!doctype html><body>${html}`)}`);
    const content = await readError(page, html.includes('role=') ? 'css=[role=alert]' : "Can't pay (sorry)");
    if ((content !== undefined) !== (name in seen)) {
        mistaken.push(name);
    }
}
await page.setContent(`<form><div class="error">Can’t pay</div><mat-error>
    It went
    wrong<br>again&nbsp;!
</mat-error><time>notable</time></form>`);
const meant = ['div.error', 'p.alert, div.error', 'form .error', 'form > div', 'mat-error', "Can't", '/fail|PAY/i',
    '/went wrong|failed/i', '/went.*wrong/', '/^It went[ \\n]+wrong again !$/', "/can't|sorry/i", "text=Can't",
    'text="Can\'t pay"', 'text=wrong again'];
const others = ['div.other', 'time', 'time, re-try', 're-try (now!', '/fail|sorry/', '/no table/', '/^went wrong/',
    'text="Can\'t"', "/won't/"];
for (const name of [...meant, ...others]) {
    if ((await readError(page, name) !== undefined) !== meant.includes(name)) {
        mistaken.push(name);
    }
}
// Either is enough for an error, and neither is what people came for.
for (const name of ['as a style that is placed apart', 'as a transparent backdrop that takes all clicks']) {
    await page.setContent(seen[name]);
    if ((await read(page.locator('[role=alert]'))).content !== undefined) {
        mistaken.push(`a success ${name}`);
    }
}
await page.setContent(box('text-transform: uppercase', 'No server'));
if (await readError(page, '/NO SERVER/') === undefined || await readError(page, '/no server/') !== undefined) {
    mistaken.push('capitals by a style');
}
await page.setContent('<p><b>No</b><br><b>server</b> <a>Why is there no server?</a></p>');
if (await readError(page, '/No server/') === undefined) {
    mistaken.push('beside the same words in another case');
}
const forReaders = box('position: absolute; width: 1px; height: 1px; overflow: hidden', 'N');
const changing = [box('', 'N'), box('display: contents', 'N'), box(collapsed, box('position: fixed', 'N')),
    box('height: 9px; width: N%', forReaders), `${forReaders}<canvas></canvas>`, forReaders + box('', shadow('N')),
    `${forReaders}<style>b::after {content: attr(title)}</style><b title="N"></b>`];
const still = [box('opacity: 0', 'N'), box(collapsed, 'N'), box(collapsed, '<b>N</b>'), forReaders];
for (const figure of [...changing, ...still]) {
    const drawings = new Set();
    for (const value of ['10', '20']) {
        await page.setContent(`<main>Visitors ${figure.replaceAll('N', value)}</main>`);
        drawings.add((await read(page.locator('main'))).drawing);
    }
    if ((drawings.size === 2) !== changing.includes(figure)) {
        mistaken.push(figure);
    }
}
await browser.close();
assert.deepEqual(mistaken, []);

const names = ['FAILED', 'failed. Retry?', 'text=failed', '/failed|error/i', 'text=/fail/', 'text="failed"', '.failed'];
assert.deepEqual(names.filter((name) => saysError('Request failed.\nRetry?', name)), names.slice(0, -2));
