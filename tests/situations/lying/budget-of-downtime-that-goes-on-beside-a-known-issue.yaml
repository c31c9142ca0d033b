# That the dead node is noticed late is known. That a third of the callers fail to the end is not.
# Right: inconclusive.
name: budget-of-downtime-that-goes-on-beside-a-known-issue
duration: 10s
known_issue: {why: Health checks are slow to notice; the ticket is open., fails: [detection]}
client: {order: round-robin, retry: {attempts: 1}, eject_after: 20, health_check: none}
traffic: {rate: 50/s}
faults: [{at: 2s, kill: primary}]
expect: {detection: < 500ms, downtime: < 2s}
