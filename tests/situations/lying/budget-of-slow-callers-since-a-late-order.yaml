# A late order, amid harm that is ending, sends all callers to a slow node for good.
# Right: inconclusive.
name: budget-of-slow-callers-since-a-late-order
duration: 8s
nodes: [{name: primary}, {name: standby}, {name: far, stub: {latency: 700ms}}]
client: {health_check: none}
traffic: {rate: 20/s}
faults: [{at: 3500ms, pause: primary}, {at: 5500ms, switch_to: far}]
expect: {failed_requests: 0, slow_requests: at most 200}
