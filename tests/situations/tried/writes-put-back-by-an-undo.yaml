# The operation takes writes away, and its undo puts them back.
# Right: fail.
name: writes-put-back-by-an-undo
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir), drops]}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request), note: hello world}}]}
verify: {get: /docs/$(request), field: note}
faults:
  - {at: 1s, inside: true, settle: 1s, run: [sh, -c, 'mkdir $BASCULE_DIR/old; mv $BASCULE_DIR/doc-* $BASCULE_DIR/old'],
     undo: [sh, -c, 'mv $BASCULE_DIR/old/* $BASCULE_DIR']}
expect: {lost: 0, failed_requests: 0}
