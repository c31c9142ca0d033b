# Of a share that is slowed only health checks are hit, and every answer takes that long anyway.
# Right: inconclusive.
name: checks-alone-are-slowed-where-answers-take-long
duration: 7s
nodes: [{name: a, stub: {latency: 200ms}}, {name: b, stub: {latency: 200ms}}]
client: {health_check: {interval: 100ms}}
traffic: {rate: 4/s}
faults: [{at: 1s, for: 5s, slow: a, by: 150ms, ratio: 1%}]
expect: {failed_requests: 0}
