# Connections pass through HAProxy to one stub, and the other one, which has only health checks, is killed.
# Right: inconclusive.
name: tls-stubs-passthrough-spare-killed
duration: 4s
nodes:
  - {name: a, stub: {tls: true}}
  - {name: b, stub: {tls: true}}
services:
  - name: lb
    port: 8090
    command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              "mode tcp",
              "balance first",
              "default-server check check-ssl verify none inter 100ms"]
client: {direct: "https://127.0.0.1:8090"}
traffic: {rate: 20/s}
faults: [{at: 1s, kill: b}]
expect: {switchover: < 1s}
