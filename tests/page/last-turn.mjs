// The page that is only looked at gets its last click once, however long the repetitions take. The clock is a mock.
import assert from 'node:assert/strict';
import { WatchedPage } from '../../clients/browser/watched-page.mjs';

let clock = 0;
process.hrtime.bigint = () => BigInt(clock * 1e6);

/** Returns those of the times at which a run of 20 s clicks it. */
async function clicksAmong(...times) {
    clock = 0;
    const page = new WatchedPage({
        options: { every: 1000, allowed: 2000, lasts: 20_000 },
        glanceAtError: async () => undefined,
        canBeginTask: async () => true,
    });
    await page.begin();
    return times.filter((at) => (clock = at) && page.takeLastTurn(0));
}

assert.deepEqual(await clicksAmong(14_800, 15_900, 17_000, 18_100), [17_000]);
assert.deepEqual(await clicksAmong(10_000, 13_000, 16_000, 19_000), [16_000]);
assert.deepEqual(await clicksAmong(15_300, 16_400, 18_100, 19_200), [18_100]);
assert.deepEqual(await clicksAmong(15_300, 16_400, 19_900), []);
