# One of two programs never gives the frozen node up, and all its callers wait.
# Right: inconclusive.
name: clients-of-which-one-never-notices
duration: 5s
client:
  instances: 2
  exec: [sh, -c, 'mkdir "$0" && set -- --bad=blind; exec ../../clients/echo "$@"', "$(dir)/odd"]
traffic: {rate: 20/s}
faults: [{at: 500ms, pause: primary}]
expect: {detection: < 3s, latency.max: < 4s}
