# Since a deploy new connections get the head, and the body after 6 s.
# Right: inconclusive.
name: newcomers-wait-for-six-seconds-behind-the-head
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
            r.wfile.write(b'HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n'); sleep(6); r.status = 0
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 2s, run: [sh, -c, 'touch $BASCULE_DIR/new'], inside: true}]
expect: {downtime: < 1s}
