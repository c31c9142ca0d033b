# Bits flip so rarely that none does.
# Right: inconclusive.
name: bits-that-flip-too-rarely
nodes: [{name: a}, {name: b}]
duration: 6s
client: {retry: {attempts: 1}}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 4s, corrupt: a, ratio: 0.0001%}]
expect: {corrupted: 0}
