# Since a deploy new connections get brotli, which nobody asked for.
# Right: inconclusive.
name: newcomers-get-a-coding-that-nobody-asked-for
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
            r.status, r.out, r.adds = 200, 'x' * 40, 'Content-Encoding: br\r\n'
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 2s, run: [sh, -c, 'touch $BASCULE_DIR/new'], inside: true}]
expect: {downtime: < 1s}
