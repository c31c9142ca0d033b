// Whether clients/apiservice takes what a module returned for the answer of a node. The attempts are made up, so
// that a body comes exactly when the case needs it.
import assert from 'node:assert/strict';
import { sourceOf } from '../../clients/apiservice/returned.mjs';

const order = { method: 'GET', path: '/items' };
const answer = (body) => ({ node: 'primary', status: 200, bytes: Buffer.from(body) });

// Each is the module's own word, although the body has something like it.
for (const [returned, body] of [
    [{ ok: false }, '{"status":"ok"}'],
    [{ success: false }, '{"success":true}'],
    [{ status: 503 }, '{"seats":503}'],
    [{ error: 'no node is left' }, '{"error": null}'],
]) {
    await assert.rejects(sourceOf(returned, order, [answer(body)]), /told of a failure/, body);
}

// Each is the node's word, handed on.
for (const body of ['false', '{"ok": false}', '{"success":false}', '{"status": "404"}', '{"error": "sold out"}']) {
    assert.equal((await sourceOf(JSON.parse(body), order, [answer(body)])).node, 'primary');
}

const brokenOff = { node: 'primary', status: 200, reading: Promise.reject(new Error('broken off')) };
await assert.rejects(sourceOf({}, { method: 'GET', path: '/never-waited-for' }, [brokenOff]), /broken off/);
