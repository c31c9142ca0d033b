// A page strips only the guard that it knows from before its JSON.
import assert from 'node:assert/strict';
import { JsonAnswers } from '../../clients/browser/contents.mjs';

async function isSpoiledAfter(usual, later) {
    const answers = new JsonAnswers();
    const take = (body) => answers.isSpoiled({ pattern: 'GET /', bytes: body.length }, async () => ({ body }));
    await take(usual);
    return take(later);
}

assert.equal(await isSpoiledAfter('while(1);[1]', 'while(1);[2]'), false);
assert.equal(await isSpoiledAfter('while(1);[1]', 'while(1);[2'), true);
assert.equal(await isSpoiledAfter('[1]', 'for(;;);[2]'), true);
assert.equal(await isSpoiledAfter('[1]', ")]}',[2]"), true);
assert.equal(await isSpoiledAfter(")]}',[1]", ")]}',[2]"), false);
assert.equal(await isSpoiledAfter('while(1);[1]', 'for(;;);[2]'), true);
