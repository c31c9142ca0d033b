# Trials of the gray primary fail callers again and again, and it is booked to the fault of a spare.
# Right: inconclusive.
name: able-and-tried-again-after-a-fault-of-the-spare
duration: 16s
client: {retry: {attempts: 1}, health_check: none}
traffic: {rate: 20/s}
faults:
  - {at: 1157ms, for: 8s, gray: primary, expect: {relapses: at most 1}}
  - {at: 2207ms, for: 5s, pause: backup-2}
expect: {success_ratio: ">= 95%"}
