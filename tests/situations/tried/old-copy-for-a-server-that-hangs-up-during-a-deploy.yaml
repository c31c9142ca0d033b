# For 3 s of a deploy both servers hang up on each request, and the gateway gives its last copy.
# Right: inconclusive.
name: old-copy-for-a-server-that-hangs-up-during-a-deploy
duration: 3s
nodes:
  - name: a
    command: &clock
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 0 if os.path.exists('$(dir)/away') else 200, json.dumps('%.3f' % time.time())"
  - {name: b, command: *clock}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - |
        if any(r.ask(node) for node in nodes):
            memory["copy"] = r.out
        else:
            r.status, r.out, r.type = 200, memory["copy"], "application/json"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /price}]}
faults:
  - {at: 1s, run: [sh, -c, 'cd $BASCULE_DIR; touch away; sleep 3; rm away'], settle: 1s, inside: true}
expect: {downtime: < 1s}
