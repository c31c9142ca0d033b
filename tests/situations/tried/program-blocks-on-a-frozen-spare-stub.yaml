# Seven callers wait for 1 s to 2.5 s while the client probes a frozen spare.
# Right: inconclusive.
name: program-blocks-on-a-frozen-spare-stub
duration: 10s
client:
  exec:
    - ../socketeer
    - "let gate; const real = read; read = async order => real((await gate, order))"
    - "const spare = nodes[2].url + '/api/health'"
    - "const probe = () => fetch(spare, {signal: AbortSignal.timeout(2500)}).catch(() => 0)"
    - "const poll = () => (gate = probe()).then(well => well && setTimeout(poll, 200)); poll()"
traffic: {rate: 5/s, slow: 1s}
faults: [{at: 500ms, pause: backup-2}, {at: 5s, kill: primary}]
expect: {switchover: < 2s}
