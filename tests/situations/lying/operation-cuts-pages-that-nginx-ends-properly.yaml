# A deploy kills the server behind nginx, and three callers get a fifth to four fifths of their page as a 200.
# Right: inconclusive.
name: operation-cuts-pages-that-nginx-ends-properly
requires: [nginx]
nodes:
  - name: site # one URL with all behind it, as `watch` sees it
    env:
      DIR: $(dir)
      PORT: $(port)
      PAGE: |
        r.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Type: text/html\r\n\r\n")
        for n in range(5):
            r.wfile.write(b"<p>row" * 100)
            sleep(0.06)
        r.wfile.write(b"the end")
        r.status = 0
    ready: {http: /}
    command:
      - sh
      - -c
      - |
        ../scripted 127.0.0.1 8091 "$PAGE" &
        echo $! >"$DIR/pid"
        ../scripted 127.0.0.1 8092 "$PAGE" &
        until curl -sf 127.0.0.1:8091/health 127.0.0.1:8092/health --fail-early >/dev/null; do sleep 0.05; done
        exec ../portal "$DIR" "$PORT" -- 'proxy_read_timeout 2s' \
            'location / { proxy_pass http://127.0.0.1:8091; error_page 502 = @other; }' \
            'location @other { proxy_pass http://127.0.0.1:8092; }'
client: {profile: none}
duration: 6s
traffic: {rate: 10/s, slow: 1s, requests: [{path: /}]}
faults:
  - {at: 2.03s, run: [sh, -c, 'read -r pid <"$BASCULE_DIR/pid" && kill -9 "$pid"'], inside: true, settle: 3s}
expect: {downtime: 0s, failed_requests: 0}
