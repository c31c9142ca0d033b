// Requests and event streams that go on to the next node when one fails or is silent.
import { flaw } from './flaw.mjs';

const LIMIT = Number(new URLSearchParams(location.search).get('limit') ?? 1500); // milliseconds of silence
const NEXT_TRY_AFTER = 10;
const REOPEN_AFTER = 300;

// @ts-expect-error Vite fills in `env`.
const nodes = String(import.meta.env.VITE_NODES ?? 'http://localhost:8080,http://localhost:8081,http://localhost:8082')
    .split(',');
let current = 0;

/** Several requests may fail at one node; only the first of them moves on. @param {number} node */
function leave(node) {
    current = current === node ? (node + 1) % nodes.length : current;
}

/** @param {string} method @param {string} path @param {object} [body] @returns {Promise<any>} */
export async function ask(method, path, body) {
    const isLogin = path === '/api/auth/login';
    const isPinned = isLogin && flaw === 'one-address';
    // A write that got no answer may have been executed, so it is for the person to send it again.
    const tries = method === 'GET' || (isLogin && !isPinned) ? nodes.length : 1;
    for (let tried = 0; tried < tries || flaw === 'loop'; tried++) {
        const node = isPinned || flaw === 'loop' ? 0 : current;
        const answer = await fetch(nodes[node] + path, {
            method,
            headers: body && { 'Content-Type': 'application/json' },
            body: JSON.stringify(body),
            signal: flaw === 'spinner' ? null : AbortSignal.timeout(LIMIT),
        }).then(async (response) => ({ status: response.status, value: await response.json() }))
            .catch(() => undefined);
        if (answer && answer.status < 400) {
            return answer.value;
        }
        if (answer && answer.status < 500) {
            throw new Error(answer.value.error ?? `The request was refused (${answer.status}).`);
        }
        leave(node);
        await new Promise((resolve) => setTimeout(resolve, NEXT_TRY_AFTER));
    }
    throw new Error('The service cannot be reached.');
}

/**
 * Reads a stream until the signal aborts. `onLost` is called when each node has failed in turn.
 * @param {string} path @param {AbortSignal} signal @param {(event: any) => void} onEvent @param {() => void} onLost
 */
export function follow(path, signal, onEvent, onLost) {
    /** @type {EventSource} */
    let source;
    let timer = 0;
    let failures = 0;

    /** @param {number} delay @param {() => void} action */
    function after(delay, action) {
        clearTimeout(timer);
        timer = window.setTimeout(action, delay);
    }

    function open() {
        const node = current;
        const moveOn = () => {
            source.close();
            leave(node);
            if (++failures === nodes.length) {
                onLost();
            }
            after(REOPEN_AFTER, open);
        };
        const expectEvent = () => flaw === 'stale' || after(LIMIT, moveOn);
        source = new EventSource(`${nodes[node]}${path}?interval=500ms`);
        source.onmessage = ({ data }) => {
            failures = 0;
            expectEvent();
            onEvent(JSON.parse(data));
        };
        // After an error status the browser has closed the source for good.
        source.onerror = () =>
            (flaw === 'dead-stream' && source.readyState === EventSource.CLOSED ? clearTimeout(timer) : moveOn());
        expectEvent();
    }

    open();
    signal.addEventListener('abort', () => {
        clearTimeout(timer);
        source.close();
    });
}
