# Some instances had no request during the fault, and the others return.
# Right: pass.
name: presence-failback-of-instances-of-which-some-left
client: {health_check: none, instances: 25}
traffic: {rate: 10/s}
faults: [{at: 2s, for: 2s, kill: primary}]
expect: {failback: 2s}
