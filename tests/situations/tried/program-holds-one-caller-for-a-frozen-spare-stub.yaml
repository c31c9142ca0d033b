# One caller waits 2 s while the client probes a frozen spare.
# Right: inconclusive.
name: program-holds-one-caller-for-a-frozen-spare-stub
duration: 8s
client:
  exec:
    - ../socketeer
    - "let gate; const real = read; read = async order => real((order.id == 40 && await gate, order))"
    - "const spare = nodes[2].url + '/api/health'"
    - "const probe = () => fetch(spare, {signal: AbortSignal.timeout(2500)}).catch(() => 0)"
    - "const poll = () => (gate = probe()).then(well => well && setTimeout(poll, 200)); poll()"
traffic: {rate: 20/s}
faults: [{at: 500ms, pause: backup-2}, {at: 5s, kill: primary}]
expect: {switchover: < 1s}
