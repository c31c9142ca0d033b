# The socket lies on the second server under TLS, and the kill meets nobody.
# Right: inconclusive.
name: socket-program-at-my-tls-servers-lies-on-the-second
duration: 5s
nodes:
  - {name: a, url: "https://127.0.0.1:8080", command: [../secure, server, $(address), $(port)]}
  - {name: b, url: "https://127.0.0.1:8081", command: [../secure, server, $(address), $(port)]}
tls: {verify: false}
client: {exec: [env, NODE_TLS_REJECT_UNAUTHORIZED=0, ../socketeer, "c.first = () => 1", "c.next = s => s.at"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s}
