# Both servers execute a write, whatever its key.
# Right: inconclusive.
name: writes-key-that-servers-ignore
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
client: {retry: {idempotency_key: true}, attempt_timeout: 300ms}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults: [{at: 1s, for: 1s, pause: blue}]
expect: {failed_requests: 0}
