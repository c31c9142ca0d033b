# After a switch by hand the serving node says 410 of earlier writes.
# Right: fail.
name: verify-gone-after-switch
seed: 1
duration: 3s
nodes:
  - name: a
    command: [../server, $(address), $(port),
              "lacks=410"]
  - name: b
    command: [../server, $(address), $(port),
              "lacks=410"]
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 1s, switch_to: b}]
expect: {lost: 0}
