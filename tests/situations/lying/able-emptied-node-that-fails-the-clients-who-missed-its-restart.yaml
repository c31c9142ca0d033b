# A node loses its data and fails every caller since. Most clients had never given it up.
# Right: inconclusive.
name: able-emptied-node-that-fails-the-clients-who-missed-its-restart
duration: 6s
nodes:
  - {name: a, port: 8080, command: [sh, -c,
     '[ -e "$0.began" ] && set -- "$@" takes=500;
      mkdir -p "$0"; touch "$0/file" "$0.began"; exec ../server "$@" buffers=yes',
     "$(dir)/$(name)", "$(address)", "$(port)"]}
  - {name: b, port: 8081, command: [sh, -c,
     'mkdir -p "$0"; touch "$0/file" "$0.began"; exec ../server "$@" buffers=yes',
     "$(dir)/$(name)", "$(address)", "$(port)"]}
  - {name: c, port: 8082, command: [../server, "$(address)", "$(port)", buffers=yes]}
client: {order: round-robin, instances: 10}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, idempotent: true, path: /kept, body: {id: 1}}]}
faults: [{at: 1s, restart: [a, b], data: lost}]
expect: {failed_requests: 0}
