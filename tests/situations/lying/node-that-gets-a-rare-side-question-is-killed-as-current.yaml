# A gateway without any failover asks another node for flags after every seventh request, and that is killed as current.
# Right: inconclusive.
name: node-that-gets-a-rare-side-question-is-killed-as-current
duration: 3s
nodes:
  - {name: main, command: [../server, $(address), $(port)]}
  - {name: flags, command: [../server, $(address), $(port)]}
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
      - side = copy.copy(r); side.path = "/flags"
      - "if r.n % 7 == 0: side.ask('$(address.flags):$(port.flags)')"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s}
faults: [{at: 370ms, kill: current}]
expect: {switchover: < 1s, failed_requests: 0}
