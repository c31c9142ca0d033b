# Callers fail when the cold node returns, where the restart allows no failure.
# Right: inconclusive.
name: budget-at-the-restart
duration: 9s
nodes: [{name: a, stub: {capacity: 120/s, queue: 1, warm: 3s}}, {name: b}]
client: {retry: {attempts: 1}}
faults: [{at: 1s, kill: a}, {at: 3s, restart: a, expect: {failed_requests: 0}}]
expect: {success_ratio: 80%}
