# Two programs agree to move there and back, one of them stays, and a spare dies meanwhile.
# Right: fail.
name: clients-of-which-one-follows-no-order-while-a-spare-dies
duration: 6s
client:
  instances: 2
  exec: [sh, -c, 'mkdir "$0" && set -- --bad=stays; exec ../../clients/echo "$@"', "$(dir)/odd"]
traffic: {rate: 20/s, slow: 3s}
faults: [{at: 500ms, switch_to: backup-1}, {at: 1s, kill: backup-2}, {at: 4s, switch_to: primary}]
expect: {switch_time: < 2s}
