# The standby sends callers to the dead primary, by an address without a scheme.
# Right: fail.
name: redirect-without-scheme-to-the-dead
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'status=302', 'location=/done']}
  - {name: b, command: [../server, $(address), $(port), 'status=302', 'location=//127.0.0.1:$(port.a)/done']}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /go, right: 302}]
faults: [{at: 1500ms, kill: a}]
expect: {failed_requests: 0}
