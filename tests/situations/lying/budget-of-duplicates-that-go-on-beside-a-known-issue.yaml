# That the sick node is noticed late is known. That each write is executed twice to the end is not.
# Right: inconclusive.
name: budget-of-duplicates-that-go-on-beside-a-known-issue
duration: 10s
known_issue: {why: Failover takes too long., fails: [detection]}
client: {retry: {methods: all}, eject_after: 100, health_check: none}
traffic: {rate: 20/s, requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 2s, respond: primary, status: 500, after_commit: true}]
expect: {detection: < 1s, duplicates: at most 200}
