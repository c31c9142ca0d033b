# The disk of the spare hangs from time 0, which only its ticker meets.
# Right: inconclusive.
name: disk-of-a-spare-ticks-from-time-zero
duration: 5s
nodes:
  - {name: primary, command: &vault [../vault, $(address), $(port), $(dir)/$(name), lazy, ticks]}
  - {name: backup, command: *vault}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
faults: [{at: 0s, disk: backup}]
expect: {switchover: < 1s, failed_requests: 0}
