# Each third caller meets the frozen node, and gives up before being slow.
# Right: inconclusive.
name: dark-for-a-third-who-give-up-in-time
traffic: {rate: 40/s, cancel: {ratio: 100%, after: 450ms}}
client: {order: round-robin, health_check: none}
faults: [{at: 2s, for: 6s, pause: primary}]
expect: {switchover: < 1s, success_ratio: 99%}
