# Since a deploy new connections get packed bytes that do not say so.
# Right: inconclusive.
name: newcomers-get-binary-under-the-type-of-text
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
        if r.since:
            import gzip; r.status, r.out = 200, gzip.compress(ITEMS.encode()).decode('latin-1')
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 2s, run: [sh, -c, 'touch $BASCULE_DIR/new'], inside: true}]
expect: {downtime: < 1s}
