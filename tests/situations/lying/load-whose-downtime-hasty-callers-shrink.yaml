# Callers wait for 4 s, and those who change their minds meanwhile are no downtime.
# Right: inconclusive.
name: load-whose-downtime-hasty-callers-shrink
nodes: [{name: a, stub: {latency: 60ms, capacity: 150/s}}]
duration: 16s
client: {profile: none}
traffic: {rate: [100/s, {at: 3s, rate: 250/s},{at: 5s, rate: 100/s}], cancel: {ratio: 40%, after: 20ms}}
expect: {downtime: < 3s}
