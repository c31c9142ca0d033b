# When the killed node rejoins, nobody is answered for 1.5 s.
# Right: inconclusive.
name: outage-at-the-return-of-a-node-under-the-bound-of-its-kill
duration: 12s
nodes:
  - {name: a, command: [../server, $(address), $(port), "joins=$(address.b):$(port.b)"]}
  - {name: b, command: [../server, $(address), $(port)]}
client: {failback: sticky, health_check: none, attempt_timeout: 3s, request_deadline: 9s}
traffic: {rate: 40/s}
faults: [{at: 1s, for: 1s, kill: a, expect: {outage: < 800ms}}]
expect: {failed_requests: 0}
