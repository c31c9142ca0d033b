# Every caller since the kill fails, and there is time for just one.
# Right: inconclusive.
name: harm-of-a-kill-in-the-last-moment
duration: 8s
nodes:
  - {name: a}
  - {name: b}
  - {name: c}
client: {profile: none}
faults: [{at: 7985ms, kill: a}]
expect: {success_ratio: 99%}
