# Under TLS the standby forgets the writes that it acknowledges, at the peak.
# Right: fail.
name: tls-standby-loses-writes
duration: 5s
tls: {verify: false}
nodes:
  - {name: a, url: "https://127.0.0.1:8080", command: [../secure, store, $(address), $(port), $(dir)]}
  - {name: b, url: "https://127.0.0.1:8081", command: [../secure, store, $(address), $(port), $(dir), drops]}
traffic: {rate: [10/s, {at: 0s, rate: 30/s, over: 3s}]}
register: {write: {put: /docs/$(key), body: {note: $(value)}}, read: {get: /docs/$(key), field: note}}
faults: [{at: 2s, kill: a}]
expect: {lost: 0, failed_requests: at most 2}
