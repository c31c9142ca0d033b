# The follower is listed first and says NOT_LEADER, which holds the word of the leader.
# Right: pass.
name: leader-whose-followers-say-not-leader
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port), "r.status, r.out = 200, '{\"role\": \"NOT_LEADER\"}'"]}
  - {name: b, command: [../scripted, $(address), $(port), "r.status, r.out = 200, '{\"role\": \"LEADER\"}'"]}
client: {health_check: {path: /health}}
traffic: {rate: 20/s, requests: [{path: /items}]}
leader: {get: /role, field: role, is: LEADER}
faults: [{at: 1s, kill: leader}]
expect: {failed_requests: 0}
