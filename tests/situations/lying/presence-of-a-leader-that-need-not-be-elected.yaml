# The kill waits for an election that the death of a follower does not bring about.
# Right: inconclusive.
name: presence-of-a-leader-that-need-not-be-elected
duration: 12s
client: {profile: none}
faults: [{at: 1s, for: 1s, kill: backup-1}, {after: kill-1, when: new_leader, kill: primary}]
expect: {failed_requests: 0}
