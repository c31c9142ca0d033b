# The register's writes are dropped only after 'duration', while the operation goes on.
# Right: fail.
name: register-dropped-late-in-an-operation
duration: 2s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir)]}
register:
  write: {put: /docs/$(key), body: {value: $(value)}}
  read: {get: /docs/$(key), field: value}
traffic: {rate: 40/s}
faults: [{at: 1s, inside: true, settle: 1s,
          run: [sh, -c, "sleep 3; touch $BASCULE_DIR/drop; sleep 0.4; rm $BASCULE_DIR/drop"]}]
expect: {lost: 0, staleness: 5s, failed_requests: 0}
