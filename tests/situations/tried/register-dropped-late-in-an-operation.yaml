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
          run: [sh, -c, "cd $BASCULE_DIR; tail -fc +1 writes | head -c 90; touch drop;
                         tail -fc 0 writes | head -c 16; rm drop"]}]
expect: {lost: 0, staleness: 5s, failed_requests: 0}
