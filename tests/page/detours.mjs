// Only the usual end of a redirect makes good what the page has asked for.
import assert from 'node:assert/strict';
import { Detours } from '../../clients/browser/detours.mjs';

/** Says of each of these types whether an answer that has it settles the first address. */
function settles(wasAnsweredAtOnce, ...types) {
    const detours = new Detours();
    let isKnown = wasAnsweredAtOnce;
    return types.map((type) => {
        const calls = ['first', 'second', 'last'].map((pattern) => ({ pattern, isPart: true }));
        let settled;
        detours.follow(calls[0], calls[1]);
        detours.follow(calls[1], calls[2]);
        detours.arrive(calls[2], type,
            { knows: () => isKnown, learn: () => (isKnown = true), settle: (call) => (settled = call) });
        return settled === calls[0];
    });
}

assert.deepEqual(settles(false, 'text/css', 'text/html', 'text/css'), [true, false, true]);
assert.deepEqual(settles(true, 'image/png'), [false]);
