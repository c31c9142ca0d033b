# A store that is a service freezes for good with writes that it has not shipped.
# Right: fail.
name: frozen-service-keeps-last-writes
duration: 5s
services:
  - {name: a, port: 28801,
     command: [../server, "$(address)", "$(port)", lacks=404, "ships=$(address.b):$(port.b)"]}
  - {name: b, port: 28802,
     command: [../server, "$(address)", "$(port)", lacks=404]}
nodes:
  - {name: app, port: 28810,
     command: [../balancer, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)", insists]}
traffic: {rate: 20/s, slow: 1s, requests: [{method: POST, path: /o, body: {id: "$(request)", seat: a}}]}
client: {profile: none}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 2s, pause: a}]
expect: {lost: 0, failed_requests: 20}
