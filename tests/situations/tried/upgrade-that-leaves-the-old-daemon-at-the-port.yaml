# The old daemon keeps the port, the new one cannot bind, and callers never meet the new version.
# Right: inconclusive.
name: upgrade-that-leaves-the-old-daemon-at-the-port
duration: 6s
nodes:
  - {name: a, command: &c [sh, -c, '(setsid ../server "$0" "$1" $2 &); exec sleep 60', $(address), $(port)]}
  - {name: b, command: *c}
client: {order: round-robin, eject_for: 200ms}
traffic: {rate: 30/s, requests: [{path: /}]}
faults:
  - at: 1s
    upgrade: all
    to: {command: [sh, -c, '(setsid ../server "$0" "$1" $2 &); exec sleep 60', $(address), $(port), status=500]}
    each: 2s
expect: {failed_requests: 0}
