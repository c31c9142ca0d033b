// What a module that was written for a browser finds around it: a window with an address and events, localStorage in
// memory, EventSource, and the fetch that is given.
import { EventSource } from 'eventsource';

/**
 * The address from which the data of each event came in this turn of the event loop.
 * @type {Map<string, string>}
 */
export const justHeard = new Map();

class WatchedEventSource extends EventSource {
    /** @param {ConstructorParameters<typeof EventSource>} words */
    constructor(...words) {
        super(...words);
        this.addEventListener('message', ({ data, origin }) => {
            if (origin && this.url.startsWith(origin)) { // Otherwise the module has made this event.
                justHeard.set(data, this.url);
                setImmediate(() => justHeard.delete(data));
            }
        });
    }
}

class MemoryStorage {
    /** @type {Map<string, string>} */
    #items = new Map();
    get length() {
        return this.#items.size;
    }
    /** @param {number} index */
    key = (index) => [...this.#items.keys()][index] ?? null;
    /** @param {unknown} key */
    getItem = (key) => this.#items.get(String(key)) ?? null;
    /** @param {unknown} key @param {unknown} value */
    setItem = (key, value) => void this.#items.set(String(key), String(value));
    /** @param {unknown} key */
    removeItem = (key) => void this.#items.delete(String(key));
    clear = () => this.#items.clear();
}

/**
 * The page that Vite serves stays, but a caller learns that it would have been left.
 * @param {import('./fetches.mjs').Fetches} fetches
 */
function pageLocation(fetches) {
    const url = new URL('http://localhost:5173/');
    /** @param {unknown} [to] */
    const stay = (to = 'itself') => {
        const { caller } = fetches;
        console.info(`the page would go to ${to}`);
        if (caller && !caller.hasReturned) {
            caller.leftFor = String(to);
        } else if (caller ? caller.attempts.length > 1 : fetches.failures.size > 0) {
            fetches.leftFor = String(to);
        }
    };
    const location = {
        origin: url.origin, assign: stay, replace: stay, reload: () => stay(), toString: () => url.href,
    };
    for (const part of ['href', 'protocol', 'host', 'hostname', 'port', 'pathname', 'search', 'hash']) {
        Object.defineProperty(location, part, { get: () => Reflect.get(url, part), set: stay, enumerable: true });
    }
    return location;
}

/**
 * Before the module runs: it may look at these when it is loaded.
 * @param {import('./fetches.mjs').Fetches} fetches
 */
export function prepareGlobals(fetches) {
    const location = pageLocation(fetches);
    const events = new EventTarget();
    const page = {
        fetch: fetches.fetch,
        EventSource: WatchedEventSource,
        localStorage: new MemoryStorage(),
        sessionStorage: new MemoryStorage(),
        addEventListener: events.addEventListener.bind(events),
        removeEventListener: events.removeEventListener.bind(events),
        dispatchEvent: events.dispatchEvent.bind(events),
        window: globalThis,
    };
    for (const [name, value] of Object.entries(page)) {
        Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
    }
    Object.defineProperty(globalThis, 'location', { get: () => location, set: location.assign, configurable: true });
    // A page lives on, too.
    process.on('unhandledRejection', (error) => console.error('unhandled:', error));
    process.on('uncaughtException', (error) => console.error('uncaught:', error));
}
