# Of three streams the one at the third node only ever hears that it waits.
# Right: inconclusive.
name: stream-of-one-node-that-never-had-its-source
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'event={"price": {n}}']}
  - {name: b, command: [../server, $(address), $(port), 'event={"price": {n}}']}
  - {name: c, command: [../server, $(address), $(port), 'event={"state": "waiting"}']}
client: {order: round-robin}
traffic: {rate: 0/s, slow: 1s, streams: [{kind: sse, path: /events, count: 3}]}
faults: [{at: 1s, kill: a}]
expect: {stream_gap: < 2s}
