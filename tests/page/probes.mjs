// The answer to a health check must not vouch for what a page shows.
import assert from 'node:assert/strict';
import { describeCall } from '../../clients/browser/call.mjs';

const options = { nodes: [{ name: 'primary', url: 'http://localhost:8080' }], services: [] };
const isData = (path) =>
    describeCall({ url: `http://localhost:8080${path}`, method: 'GET' }, 'Fetch', 0, options, new Set()).isData;

assert.deepEqual(['/health', '/api/v1/health/', '/health/ready', '/q/health/live', '/actuator/health/liveness',
    '/-/healthy', '/-/ready', '/ready', '/_health', '/health-check', '/Health', '/readyz'].filter(isData), []);
assert.deepEqual(['/health/records', '/patients/7/health', '/orders/ready', '/live', '/status', '/shipping']
    .filter((path) => !isData(path)), []);

options.from = '/api';
assert.deepEqual(['/api/health', '/api/items', '/items'].filter(isData), ['/api/items']);
options.from = '/api/health';
assert.ok(isData('/api/health/ready'));
