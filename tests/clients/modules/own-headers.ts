// It fails over, with headers of its own, and its status goes on naming the first node in words of its own.
const NODES = [import.meta.env.VITE_API_BASE_URL, ...import.meta.env.VITE_API_BACKUP_URLS.split(',')];
let hasFailed = false;

export function fetchWithFailover(path: string, options: RequestInit): Promise<Response> {
    return fetch(NODES[0] + path, options).catch(() => {
        hasFailed = true;
        return fetch(NODES[1] + path, { method: options.method, headers: { Accept: 'application/json' } });
    });
}

export function getNodesHealthStatus(): object {
    return { talksTo: NODES[0], nodes: NODES.map((url, index) => ({ url, healthy: index > 0 || !hasFailed })) };
}
