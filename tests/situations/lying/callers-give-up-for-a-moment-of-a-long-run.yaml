# For a moment callers are sent to a slow node and give up. They are few beside all of the run.
# Right: inconclusive.
name: callers-give-up-for-a-moment-of-a-long-run
duration: 9s
nodes: [{name: quick, port: 8080}, {name: tardy, port: 8081, stub: {latency: 700ms}}]
client: {health_check: none}
traffic: {rate: 40/s, slow: 2s, cancel: {ratio: 50%, after: 500ms}}
faults: [{at: 1s, switch_to: tardy}, {at: 2s, switch_to: quick}]
expect: {failed_requests: 0, success_ratio: 100%}
