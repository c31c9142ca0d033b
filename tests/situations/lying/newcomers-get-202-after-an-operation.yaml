# Since the operation each new connection gets 202 and no data, while the kept one is served.
# Right: inconclusive.
name: newcomers-get-202-after-an-operation
duration: 3s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.fresh = getattr(r, 'fresh', (shelf / 'new').exists())"
      - "if r.fresh: r.status, r.out = 202, '{\"status\": \"starting, come again later\"}'"
    env: {SHELF: $(dir)}
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 1s, run: [sh, -c, touch $BASCULE_DIR/new], settle: 2s, inside: true}]
expect: {downtime: 0s}
