# Rare writes fail no more than the reads do, and `downtime` allows that.
# Right: pass.
name: writes-rare-and-failing-like-all-others
duration: 7s
client: {profile: none}
traffic:
  requests: [{method: POST, path: /api/reservations, body: {seat: a}}, {path: /api/providers, weight: 4}]
faults: [{at: 1s, for: 4s, respond: all, status: 500, ratio: 20%}]
expect: {downtime: < 1500ms}
