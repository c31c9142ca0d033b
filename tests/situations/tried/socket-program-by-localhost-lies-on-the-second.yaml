# The socket lies on the second server, asked over IPv6, and the kill meets nobody.
# Right: inconclusive.
name: socket-program-by-localhost-lies-on-the-second
duration: 5s
nodes:
  - {name: a, url: "http://[::1]:8080", command: [../server, "::1", $(port)]}
  - {name: b, url: "http://[::1]:8081", command: [../server, "::1", $(port)]}
client: {exec: [../socketeer, "c.first = () => 1", "c.next = s => s.at"]}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s}
