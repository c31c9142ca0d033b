# For a second most callers give up. Over the whole run they are not three times as many as ever.
# Right: inconclusive.
name: callers-give-up-in-a-burst-where-a-few-always-did
duration: 10s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), dozes=12]}
  - {name: tardy, port: 8081, command: [../server, $(address), $(port), cold=0.7]}
client: {health_check: none}
traffic: {rate: 40/s, slow: 2s, cancel: {ratio: 85%, after: 280ms}}
faults: [{at: 3s, switch_to: tardy}, {at: 4500ms, switch_to: blue}]
expect: {failed_requests: 0, success_ratio: 100%}
