# A deploy closes the only server for 5 s, and nginx gives its old copy meanwhile.
# Right: inconclusive.
name: cache-hides-an-operation-that-stops-the-only-server
requires: [nginx]
duration: 6s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 0 if os.path.exists('$(dir)/away') else 200, json.dumps('%.3f' % time.time())"
services:
  - {name: nginx, port: 8090, command: [../hoarder, $(dir), $(port), "$(address.a):$(port.a)", 1s]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /price}]}
faults:
  - {at: 3s, run: [sh, -c, 'cd $BASCULE_DIR; touch away; sleep 5; rm away'], settle: 2s, inside: true}
expect: {downtime: < 1s}
