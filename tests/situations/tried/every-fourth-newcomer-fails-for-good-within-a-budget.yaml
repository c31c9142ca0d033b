# Since a deploy one new connection in four gets 502, for good.
# Right: inconclusive.
name: every-fourth-newcomer-fails-for-good-within-a-budget
duration: 3s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if not hasattr(r, 'since'):
            r.since = next(counts['new']) if os.path.exists('$(dir)/new') else 0
        if r.since % 4 == 1:
            r.status = 502
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 2s, run: [sh, -c, 'touch $BASCULE_DIR/new'], inside: true}]
expect: {downtime: < 10s}
