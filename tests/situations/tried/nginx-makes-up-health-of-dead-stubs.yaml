# All stubs are dead, and nginx tells the callers of /api/health 200 by itself.
# Right: inconclusive.
name: nginx-makes-up-health-of-dead-stubs
seed: 1
duration: 4s
nodes: 2
traffic: {rate: 50/s, requests: [{path: /api/health}]}
services:
  - name: lb
    port: 23500
    command: [../nginx, $(dir), $(port), "$(address.primary):$(port.primary)",
              "$(address.backup-1):$(port.backup-1)", proxy_next_upstream off, "error_page 502 504 = @excuse"]
client: {direct: "http://127.0.0.1:23500"}
faults: [{at: 1s, for: 2s, kill: all}]
expect: {failed_requests: 0}
