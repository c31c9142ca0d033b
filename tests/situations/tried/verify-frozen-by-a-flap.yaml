# A flap holds the primary frozen to the end, with writes that it has not shipped.
# Right: fail.
name: verify-frozen-by-a-flap
seed: 1
duration: 3s
nodes:
  - name: a
    command: [../server, $(address), $(port),
              "ships=$(address.b):$(port.b)",
              "lacks=404"]
  - name: b
    command: [../server, $(address), $(port),
              "lacks=404"]
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
client: {attempt_timeout: 400ms}
faults: [{at: 1s, flap: a, every: 20s, down: 15s, how: pause}]
expect: {lost: 0, failed_requests: at most 40}
