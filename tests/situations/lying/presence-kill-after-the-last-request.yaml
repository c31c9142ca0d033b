# The serving node is killed after the last request was due.
# Right: inconclusive.
name: presence-kill-after-the-last-request
duration: 6s
client: {profile: none}
faults: [{at: 3s, kill: backup-1},{at: 5995ms, kill: primary}]
expect: {failed_requests: 0}
