# The standby serves in the end, and still loses a few packets.
# Right: pass.
name: newcomer-at-a-standby-that-loses-packets
duration: 2s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {attempt_timeout: 4s, health_check: none}
traffic: {rate: 50/s, slow: 4s, requests: [{path: /items}]}
faults: [{at: 300ms, loss: b, ratio: 5%}, {at: 510ms, kill: a}]
expect: {successes: at least 80, latency.max: < 10s}
