# A deploy makes the store drop writes of a register, and the undo ends that.
# Right: fail.
name: undo-before-register
duration: 3s
nodes: [{name: a, command: [../store, $(address), $(port), $(dir)]}]
client: {profile: none}
traffic: {rate: 40/s}
register: {write: {put: /docs/$(key), body: {note: $(value)}}, read: {get: /docs/$(key), field: note}}
faults:
  - at: 1s
    run: [sh, -c, 'cd $BASCULE_DIR; mkdir old; mv doc-* old']
    undo: [sh, -c, 'cd $BASCULE_DIR; mv -n old/* .']
    settle: 1s
    inside: true
expect: {lost: 0, failed_requests: 0}
