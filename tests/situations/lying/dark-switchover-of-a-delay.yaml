# Nobody ever switches. The only switchover is that of a delay which harms nobody.
# Right: inconclusive.
name: dark-switchover-of-a-delay
duration: 6s
nodes:
  - {name: a}
  - {name: b}
client: {profile: none}
traffic: {rate: 40/s}
faults: [{at: 0s, delay: all, by: 10ms}, {at: 2s, for: 2s, pause: all}]
expect: {switchover: < 1s, failed_requests: 0}
