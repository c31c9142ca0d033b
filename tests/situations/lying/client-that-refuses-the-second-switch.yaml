# One switch is taken and a second refused, with switch_time bounded.
# Right: inconclusive.
name: client-that-refuses-the-second-switch
faults: [{at: 1s, switch_to: backup-2}, {at: 1s, for: 5s, kill: backup-1}, {at: 6010ms, switch_to: backup-1}]
expect: {failed_requests: 0, switch_time: < 1s}
