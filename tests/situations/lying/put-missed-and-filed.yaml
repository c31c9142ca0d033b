# A gateway asks for the session, and gives the answer of its audit for PUTs that its dead node missed.
# Right: inconclusive.
name: put-missed-and-filed
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
  - {name: c, command: [../server, $(address), $(port)]}
services:
  - name: gateway
    port: 8090
    command: [../balancer, $(address), $(port), "127.0.0.1:$(port.a)", "127.0.0.1:$(port.b)",
              "127.0.0.1:$(port.c)", stays, files, consults]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: PUT, path: /kept, body: {id: $(request), seat: a}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 1}
