# A program without failover is fed through a drain of 3 s and waits out the quick restart.
# Right: inconclusive.
name: program-stream-waits-out-a-restart-after-a-drain
nodes:
  - name: primary
    command: [sh, -c, "trap '' TERM; ../scripted $0 $1 \"$2\" & trap 'sleep 3; kill -9 $!' TERM; wait; wait",
              $(address), $(port), &feed 'r.stream(lambda n: {"event": n})']
  - {name: backup, command: [../scripted, $(address), $(port), *feed]}
duration: 7s
client: {exec: [../listener, 'del nodes[1:]']}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, restart: primary}]
expect: {switchover: < 1s, stream_gap: < 1s}
