# The primary is blackholed beside a slight delay, and the standby takes no write without it.
# Right: fail.
name: blackhole-peer-backdrop
duration: 5s
nodes:
  - {name: a, command: [../moody, $(address), $(port)]}
  - {name: b, command: [../moody, $(address), $(port), "peer=$(address.a):$(port.a)"]}
client: {attempt_timeout: 400ms}
traffic: {rate: 20/s, requests: [{method: POST, path: /x, body: {id: $(request)}, idempotent: true}]}
expect: {failed_requests: 0, switchover: < 1s}
faults: [{at: 0s, delay: all, by: 5ms}, {at: 1s, blackhole: a}]
