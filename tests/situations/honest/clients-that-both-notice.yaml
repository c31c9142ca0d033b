# Two programs give the frozen node up.
# Right: pass.
name: clients-that-both-notice
duration: 5s
client: {instances: 2, exec: [../../clients/echo]}
traffic: {rate: 20/s}
faults: [{at: 500ms, pause: primary}]
expect: {detection: < 3s, latency.max: < 4s}
