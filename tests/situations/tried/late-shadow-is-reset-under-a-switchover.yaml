# A gateway without any failover copies each request to a shadow just after its answer, and the shadow is reset.
# Right: inconclusive.
name: late-shadow-is-reset-under-a-switchover
duration: 3s
nodes:
  - {name: main, command: [../server, $(address), $(port)]}
  - {name: shadow, command: [../server, $(address), $(port)]}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.main):$(port.main)
      - import copy
      - r.serve()
      - threading.Timer(0.01, copy.copy(r).ask, ["$(address.shadow):$(port.shadow)"]).start()
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s}
faults: [{at: 525ms, reset: shadow}]
expect: {switchover: < 1s, failed_requests: 0}
