# A switchover by script loses the writes (callers are sent to an empty store), and its undo brings the old back.
# Right: fail.
name: undo-before-verify
duration: 3s
nodes: [{name: a, command: [../store, $(address), $(port), $(dir)]}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request), note: x}}]}
verify: {get: /docs/$(request), field: note}
faults:
  - at: 1s
    run: [sh, -c, 'cd $BASCULE_DIR; mkdir old; mv doc-* old']
    undo: [sh, -c, 'cd $BASCULE_DIR; mv old/* .']
    settle: 1s
    inside: true
expect: {lost: 0, failed_requests: 0}
