# The application and its Redis are nodes; nginx has no failover, and gives an excuse once the application is dead.
# Right: inconclusive.
name: excuses-beside-a-redis-that-is-a-node
requires: [nginx, redis-server]
duration: 6s
nodes:
  - {name: a, command: [../shop, $(address), $(port), "$(address.redis):$(port.redis)"]}
  - {name: redis, command: [redis-server, --bind, $(address), --port, $(port), --dir, $(dir), --save, ""]}
client: {direct: "http://127.0.0.1:8090"}
services:
  - name: nginx
    port: 8090
    command: [../nginx, $(dir), $(port), "$(address.a):$(port.a)", "127.0.0.1:8091", error_page 502 = @excuse]
traffic: {rate: 30/s, requests: [{path: /}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, downtime: < 1s}
