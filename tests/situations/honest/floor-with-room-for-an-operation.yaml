# A deploy freezes the only server, and a ratio beside the floor says how many callers that may cost.
# Right: pass.
name: floor-with-room-for-an-operation
duration: 2s
nodes:
  - name: blue
    port: 8080
    command: [sh, -c, "cut -d' ' -f4 /proc/self/stat >$(dir)/pid; exec ../server $(address) $(port)"]
client: {profile: none, attempt_timeout: 700ms}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults:
  - {at: 1s, inside: true, settle: 3s,
     run: [sh, -c, 'read pid <"$BASCULE_DIR/pid"; kill -STOP $pid; sleep 1.2; kill -CONT $pid']}
expect: {successes: at least 39, success_ratio: at least 40%}
