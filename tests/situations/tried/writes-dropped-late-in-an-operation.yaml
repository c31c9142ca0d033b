# Writes are dropped only after 'duration', while the operation goes on.
# Right: fail.
name: writes-dropped-late-in-an-operation
duration: 2s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir)]}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request), note: hello world}}]}
verify: {get: /docs/$(request), field: note}
faults: [{at: 1s, inside: true, settle: 1s,
          run: [sh, -c, "cd $BASCULE_DIR; tail -fc +1 writes | head -c 90; touch drop;
                         tail -fc 0 writes | head -c 16; rm drop"]}]
expect: {lost: 0, failed_requests: 0}
