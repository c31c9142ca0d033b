# The program for alerts never ends, and the client gives each request one attempt.
# Right: fail.
name: alert-that-hangs-beside-a-client-without-failover
duration: 3s
client: {retry: {attempts: 1}}
alerts: {command: [sleep, 60]}
traffic: {rate: 20/s}
faults: [{at: 1s, pause: primary}]
expect: {failed_requests: 0}
