# Chance hits a spare in each of three runs; another bound is known to fail.
# Right: inconclusive.
name: known-standby-only-by-chance
known_issue: {why: Answers are not quick enough., fails: [latency.p50]}
seed: 1
duration: 2s
repeat: 3
client: {profile: none}
faults: [{at: 1s, kill: one}]
expect: {latency.p50: < 10us, failed_requests: 0}
