// Gives each repetition the cookies and storage of the first, at every origin to which the page leads.
import { readFileSync } from 'node:fs';

const STORES = 'cookies,local_storage,indexeddb,cache_storage,file_systems';

/** @typedef {Awaited<ReturnType<import('playwright-core').BrowserContext['storageState']>>} Saved */

/** Runs in each document. The mark is gone when the driver has cleared the storage. A session that was saved at
 * another address is meant for the page's own.
 * @param {{ port: number, origins: Saved['origins'], entries: string[][] }} preset */
function presetStorage({ port, origins, entries }) {
    // A page that clears its storage begins no new repetition by that.
    const { clear } = Storage.prototype;
    Storage.prototype.clear = function keepMark() {
        clear.call(this);
        localStorage.setItem('bascule', '1');
    };
    try {
        if (location.protocol.startsWith('http') && localStorage.getItem('bascule') === null) {
            const savedAt = (/** @type {string} */ wanted) => origins.find(({ origin }) => origin === wanted);
            const isOwn = ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname) &&
                Number(location.port || 80) === port;
            const saved = savedAt(location.origin) ??
                (isOwn ? savedAt(`http://localhost:${port}`) ?? origins[0] : undefined);
            const given = isOwn ? entries : []; // Who is sent to a standby's origin has no token there.
            sessionStorage.clear();
            [...saved?.localStorage?.map(({ name, value }) => [name, value]) ?? [], ...given, ['bascule', '1']]
                .forEach(([name, value]) => localStorage.setItem(name, value));
        }
    } catch (error) {
        if (window === top) { // A frame may have no right to any storage.
            throw error;
        }
    }
}

/** A saved session stands for somebody who has just signed in to the page's own address. The browser would drop a
 * cookie without a word that has expired since, or was saved elsewhere, and a newcomer would be tried instead.
 * @param {Saved['cookies']} cookies @param {Saved['origins']} origins */
export function asSavedHereAndNow(cookies, origins) {
    const lasting = cookies.map((cookie) => ({ ...cookie, expires: -1 }));
    const savedFor = (/** @type {string} */ host) =>
        lasting.filter(({ domain = '' }) => `.${host}`.endsWith(domain.replace(/^\.?/, '.')));
    const hosts = ['localhost', '127.0.0.1', '[::1]', ...origins.map(({ origin }) => new URL(origin).hostname)];
    const own = hosts.map(savedFor).find(({ length }) => length > 0) ?? lasting.filter(({ domain }) => domain);
    return [...lasting, ...own.map((cookie) => ({ ...cookie, domain: 'localhost' }))];
}

export class TabStorage {
    /** @type {Saved['cookies']} */ #cookies = [];
    /** @type {Set<string>} */ #origins = new Set();

    /** @param {import('playwright-core').BrowserContext} context */
    constructor(context) {
        this.context = context;
    }

    /** @param {import('./tell.mjs').Options} options */
    async prepare({ port, session, storage }) {
        /** @type {Partial<Saved>} */
        const { cookies = [], origins = [] } = session ? JSON.parse(readFileSync(session, 'utf8')) : {};
        this.#cookies = asSavedHereAndNow(cookies, origins);
        this.context.on('request', (request) => {
            if (request.isNavigationRequest() && request.url().startsWith('http')) {
                this.#origins.add(new URL(request.url()).origin);
            }
        });
        await this.context.addInitScript(presetStorage, { port, origins, entries: storage });
    }

    /** @param {import('playwright-core').CDPSession} session */
    async putBack(session) {
        for (const origin of this.#origins) {
            await session.send('Storage.clearDataForOrigin', { origin, storageTypes: STORES });
        }
        await this.context.clearCookies();
        await this.context.addCookies(this.#cookies);
    }
}
