# Of the few requests that are slowed none is that of a caller.
# Right: inconclusive.
name: checks-alone-are-slowed
traffic: {rate: 1/s}
client: {health_check: {interval: 20ms, fall: 10}}
faults: [{at: 2s, for: 4s, slow: primary, by: 300ms, ratio: 2%}]
expect: {latency.max: < 100ms}
