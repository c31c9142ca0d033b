# nginx turns a third away with 429 since a rise; the fault comes later, when that is usual.
# Right: inconclusive.
name: load-over-the-limit-of-nginx-before-the-fault
duration: 6s
warmup: 0s
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.primary):$(port.primary)',
       '$(address.backup-1):$(port.backup-1)', 'limit_req zone=callers burst=5 nodelay']}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: [20/s, {at: 1s, rate: 100/s}]}
faults: [{at: 4s, kill: primary}]
expect: {failed_requests: 0}
