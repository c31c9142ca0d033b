# The standby fails one caller in ten for good, and only the fault has a budget.
# Right: inconclusive.
name: budget-of-a-fault-that-goes-on-being-used
duration: 8s
client: {profile: none}
traffic: {rate: 50/s}
faults: [{at: 1s, respond: primary, status: 500, ratio: 10%, expect: {failed_requests: at most 100}}]
