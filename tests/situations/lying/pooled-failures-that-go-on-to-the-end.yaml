# Every caller fails from the kill to the end, within the budget of the worst run.
# Right: inconclusive.
name: pooled-failures-that-go-on-to-the-end
duration: 5s
repeat: 3
client: {profile: none}
faults: [{at: 4s, kill: primary}]
expect: {failed_requests.max: 200}
