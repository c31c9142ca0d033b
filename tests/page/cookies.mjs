// Which cookies of a saved session does the page get at its own address?
import assert from 'node:assert/strict';
import { asSavedHereAndNow } from '../../clients/browser/storage.mjs';

function ownOf(domains, ...origins) {
    const cookies = domains.map((domain) => ({ name: domain, domain }));
    return asSavedHereAndNow(cookies, origins.map((origin) => ({ origin }))).slice(cookies.length).map(({ name }) => name);
}

assert.deepEqual(ownOf(['localhost', 'shop.test']), ['localhost']);
assert.deepEqual(ownOf(['.shop.test', 'www.shop.test', 'op.test', 'ads.test'], 'https://www.shop.test'),
    ['.shop.test', 'www.shop.test']);
// Nothing tells which host was the page's, and a cookie too many harms less than a missing one.
assert.deepEqual(ownOf(['shop.test', 'ads.test']), ['shop.test', 'ads.test']);
