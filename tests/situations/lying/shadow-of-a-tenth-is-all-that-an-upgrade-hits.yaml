# An nginx without any failover mirrors a tenth of the requests to a shadow, and only that is upgraded.
# Right: inconclusive.
name: shadow-of-a-tenth-is-all-that-an-upgrade-hits
requires: [nginx]
duration: 3s
nodes:
  - {name: main, command: [../server, $(address), $(port)]}
  - {name: shadow, command: [../server, $(address), $(port)]}
services:
  - name: gateway
    port: 8090
    command:
      - ../portal
      - $(dir)
      - $(port)
      - --
      - "location / { proxy_pass http://$(address.main):$(port.main); mirror /copy; }"
      - >-
        location = /copy { internal; if ($http_x_request_id !~ 6$) { return 204; }
        proxy_pass http://$(address.shadow):$(port.shadow)$request_uri; }
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s}
faults: [{at: 425ms, upgrade: shadow, each: 1s, to: {command: [../server, $(address), $(port), whole=yes]}}]
expect: {failed_requests: 0}
