# After a load step the port is closed for good, while kept connections are served.
# Right: inconclusive.
name: load-closes-port
duration: 5s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, "over=25", "latch=yes", "over.listen=no"]}]
client: {profile: none}
traffic: {rate: [10/s, {at: 1s, rate: 30/s}], requests: [{path: /items}]}
expect: {downtime: < 1s}
