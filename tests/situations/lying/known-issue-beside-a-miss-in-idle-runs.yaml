# A bound that is not announced is missed, only in the runs in which chaos met nobody.
# Right: fail.
name: known-issue-beside-a-miss-in-idle-runs
seed: 1
repeat: 8
duration: 6s
known_issue: {why: Answers are not quick enough., fails: [latency.p50]}
chaos: {from: 1s, every: 4s, heal: 1s, faults: {kill: 1}}
expect: {latency.p50: < 10us, failed_requests: 0, switches: at least 1}
