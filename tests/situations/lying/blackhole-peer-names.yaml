# The primary is blackholed in a run with a name, and the standby takes no write without it.
# Right: fail.
name: blackhole-peer-names
duration: 5s
nodes:
  - {name: a, command: [../moody, $(address), $(port)]}
  - {name: b, command: [../moody, $(address), $(port), "peer=$(address.a):$(port.a)"]}
client: {attempt_timeout: 400ms}
traffic: {rate: 20/s, requests: [{method: POST, path: /x, body: {id: $(request)}, idempotent: true}]}
expect: {failed_requests: 0, switchover: < 1s}
names: {db.local: a}
faults: [{at: 1s, blackhole: a}]
