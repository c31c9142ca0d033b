# Some callers get only a part of a page, which nginx ends properly when the server behind it is killed.
# Right: fail.
name: nginx-as-the-only-node-ends-cut-pages-properly
requires: [nginx]
nodes:
  - name: front
    command:
      - ../portal
      - $(dir)
      - $(port)
      - upstream nodes { server 127.0.0.1:8091; server 127.0.0.1:8092 backup; }
      - --
      - proxy_read_timeout 2s
      - location / { proxy_pass http://nodes; }
services:
  - name: primary
    port: 8091
    command: &server
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Type: text/html\r\n\r\n")
        for n in range(5):
            r.wfile.write(b"<p>row" * 100)
            sleep(0.06)
        r.wfile.write(b"the end")
        r.status = 0
  - {name: standby, port: 8092, command: *server}
client: {profile: none}
duration: 6s
traffic: {rate: 10/s, slow: 1s, requests: [{path: /}]}
faults: [{at: 2.03s, kill: primary}]
expect: {failed_requests: 0}
