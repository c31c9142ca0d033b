# The only server restarts and loads for 0.8 s, well within the bound on outage.
# Right: pass.
name: outage-bounds-a-restart-that-loads
seed: 1
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), loads=0.8]}
warmup: 2s
traffic: {rate: 50/s}
faults: [{at: 1s, restart: a}]
expect: {outage: < 3s}
