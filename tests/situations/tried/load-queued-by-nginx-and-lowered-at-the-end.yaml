# nginx delays what is over its limit, and the queue grows until the rate falls in the last 200 ms.
# Right: inconclusive.
name: load-queued-by-nginx-and-lowered-at-the-end
duration: 5s
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.primary):$(port.primary)',
       '$(address.backup-1):$(port.backup-1)', 'limit_req zone=callers burst=500']}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: [20/s, {at: 1s, rate: 100/s}, {at: 4800ms, rate: 20/s}]}
expect: {failed_requests: 0}
