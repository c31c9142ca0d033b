# At the peak nginx turns callers away with 429.
# Right: inconclusive.
name: load-over-the-limit-of-nginx
duration: 5s
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.primary):$(port.primary)',
       '$(address.backup-1):$(port.backup-1)', 'limit_req zone=callers burst=10 nodelay']}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: [20/s, {at: 1s, rate: 100/s}]}
expect: {failed_requests: 0}
