# A node that served is back, and only sends callers to the very path that they asked for.
# Right: inconclusive.
name: redirect-to-itself-by-a-node-that-is-back-and-lost
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [sh, -c, 'mkdir "$0" || set -- "$@" status=302 "location={path}" snubs=0.4;
     exec ../server "$@"', "$(dir)/began", "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {health_check: {path: /health, interval: 50ms}, eject_for: 100ms}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /items, right: [200, 302]}]}
faults: [{at: 1s, for: 1s, kill: blue}]
expect: {failed_requests: at most 3}
