# Two programs move there and back as they are told.
# Right: pass.
name: clients-that-both-follow-each-order
duration: 6s
client: {instances: 2, exec: [../../clients/echo]}
traffic: {rate: 20/s, slow: 3s}
faults: [{at: 500ms, switch_to: backup-1}, {at: 4s, switch_to: primary}]
expect: {switch_time: < 2s}
