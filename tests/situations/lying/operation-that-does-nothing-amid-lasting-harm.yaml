# Since the kill one caller in twelve waits, for good. A late operation does not make that new.
# Right: inconclusive.
name: operation-that-does-nothing-amid-lasting-harm
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", dozes=12]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, slow: 200ms, requests: [{path: /items}]}
faults: [{at: 500ms, kill: blue},
         {at: 6400ms, run: ["true"], inside: true, settle: 200ms, within: 3s}]
expect: {slow_requests: at most 10, failed_requests: at most 2}
