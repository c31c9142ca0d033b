// Whether clients/apiservice takes what a module returned for the answer of a node. The attempts are made up, so
// that a body comes exactly when the case needs it.
import assert from 'node:assert/strict';
import { checkManner, readAsCaller, sourceOf } from '../../clients/apiservice/returned.mjs';

const order = { method: 'GET', path: '/items' };
const answer = (body) => ({ node: 'primary', status: 200, bytes: Buffer.from(body) });

// Each is the module's own word, although the body has something like it.
for (const [returned, body] of [
    [{ ok: false }, '{"status":"ok"}'],
    [{ success: false }, '{"success":true}'],
    [{ status: 503 }, '{"seats":503}'],
    [{ status: 0, data: null }, '{"seats":0}'],
    [[new Error('refused'), { seats: 0 }], '{"seats":0}'],
    [{ error: 'no node is left' }, '{"errno": 0}'],
    [{ data: [], err: new Error('refused') }, '[]'],
    [{ error: 'no node is left' }, '{"error": null}'],
]) {
    await assert.rejects(sourceOf(returned, order, [answer(body)]), /told of a failure/, body);
}

// Each is the node's word, handed on.
for (const body of ['false', '{"ok": false}', '{"success":false}', '{"status": "404"}', '{"error": "sold out"}']) {
    assert.equal((await sourceOf(JSON.parse(body), order, [answer(body)])).node, 'primary');
}

// The body of an earlier error is that error, unless the last answer says the same.
const busy = { ...answer('{"message": "busy"}'), status: 503 };
const circle = {};
circle.data = circle;
for (const [returned, body, status] of [
    [{ message: 'busy' }, '[1]', 503], [{ data: { message: 'busy' } }, '[1]', 503],
    [{ message: 'busy' }, String(busy.bytes), 200], [[null, [1]], '[1]', 200], [circle, '[1]', 200],
]) {
    assert.equal((await sourceOf(returned, order, [busy, answer(body)])).status, status);
}

const brokenOff = { node: 'primary', status: 200, reading: Promise.reject(new Error('broken off')) };
await assert.rejects(sourceOf({}, { method: 'GET', path: '/never-waited-for' }, [brokenOff]), /broken off/);

// What is wrapped is held against the first success.
const used = new Response('[1]');
await used.text();
for (const [path, first, later, complaint] of [
    ['/used', { response: new Response('[1]') }, { response: used }, /used up/],
    ['/always-used', { response: used }, { response: used }],
    ['/message', [[1], null], [[1], 'fetch failed'], /beside the answer/],
    ['/node', [[1], 'primary'], [[1], 'backup']],
]) {
    const check = (returned) => () => checkManner(returned, undefined, { method: 'GET', path }, answer('[1]'));
    check(first)();
    (complaint ? assert.throws : assert.doesNotThrow)(check(later), complaint);
}
await assert.rejects(readAsCaller(Response.error(), order), /Response.error/);
