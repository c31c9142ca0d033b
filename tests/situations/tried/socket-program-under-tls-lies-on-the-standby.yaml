# The socket lies on the standby under TLS, and the kill meets nobody.
# Right: inconclusive.
name: socket-program-under-tls-lies-on-the-standby
duration: 5s
nodes: [{name: a, stub: {tls: true}}, {name: b, stub: {tls: true}}]
client: {exec: [env, "NODE_EXTRA_CA_CERTS=$(ca)", ../socketeer, "c.first = () => 1", "c.next = s => s.at"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s}
