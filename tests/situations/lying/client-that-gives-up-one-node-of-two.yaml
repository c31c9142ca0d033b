# Two nodes freeze. The client gives up the first, and lets every second caller wait for the other.
# Right: inconclusive.
name: client-that-gives-up-one-node-of-two
duration: 5s
client: {exec: [../../clients/echo, --bad=gives-up-one], order: round-robin}
traffic: {rate: 20/s}
faults: [{at: 500ms, pause: [primary, backup-1]}]
expect: {detection: < 2s, failed_requests: 0, latency.max: < 4s}
