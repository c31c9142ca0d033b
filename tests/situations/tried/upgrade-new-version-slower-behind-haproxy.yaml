# Since the upgrade behind HAProxy callers wait 400 ms, where worst_latency allows 200 ms.
# Right: inconclusive.
name: upgrade-new-version-slower-behind-haproxy
duration: 6s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
services:
  - name: lb
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              "retries 2",
              "retry-on all-retryable-errors"]
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 1s, upgrade: a, each: 1500ms,
     to: {command: [../server, "$(address)", "$(port)", cold=0.4]}}
expect: {worst_latency: < 200ms, failed_requests: 0}
