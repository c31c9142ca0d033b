# Callers ask for /api/health through nginx, which moves to the backup.
# Right: pass.
name: health-callers-behind-nginx-fail-over
seed: 1
duration: 4s
nodes: 2
traffic: {rate: 50/s, requests: [{path: /api/health}]}
services:
  - name: lb
    port: 23500
    command: [../nginx, $(dir), $(port), "$(address.primary):$(port.primary)",
              "$(address.backup-1):$(port.backup-1)"]
client: {direct: "http://127.0.0.1:23500"}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0, switchover: < 1s}
