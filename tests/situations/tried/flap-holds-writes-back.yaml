# The last phase of a flap keeps a primary with unshipped writes frozen to the end.
# Right: fail.
name: flap-holds-writes-back
duration: 5s
nodes:
  - {name: a, port: 8081, command: [../server, $(address), $(port), "ships=$(address.b):$(port.b)"]}
  - {name: b, port: 8082, command: [../server, $(address), $(port)]}
traffic: {rate: 40/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 1s, flap: a, every: 10s, down: 9s, how: pause}]
expect: {lost: 0, failed_requests: 100}
