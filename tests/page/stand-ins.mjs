// The usual type of a picture or a style is the first that is no page for people.
import assert from 'node:assert/strict';
import { StandIns } from '../../clients/browser/stand-ins.mjs';

const judge = (...types) => {
    const standIns = new StandIns(false);
    return types.map((type) => standIns.isOne({ isData: false, pattern: 'GET /part' }, { isNamed: false, type }, false));
};

assert.deepEqual(judge('image/png', 'image/webp', 'text/html'), [false, false, true]);
assert.deepEqual(judge('text/html', 'image/png', 'text/html'), [false, false, true]);
assert.deepEqual(judge('text/html', 'text/html'), [false, false]);
assert.deepEqual(judge('text/css', 'text/plain'), [false, true]);
