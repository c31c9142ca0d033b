# A write whose answer breaks off under TLS is executed twice, and nothing bounds that.
# Right: inconclusive.
name: truncated-write-repeated-over-tls
duration: 5s
nodes: [{name: a, stub: {tls: true}}, {name: b, stub: {tls: true}}]
client: {retry: {methods: all}, attempt_timeout: 500ms}
traffic: {rate: 20/s, requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 1s, truncate: a, for: 2s}]
expect: {failed_requests: 0}
