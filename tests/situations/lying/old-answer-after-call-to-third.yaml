# A gateway asks a third node for the session, and gives one old answer in place of each of the backup.
# Right: inconclusive.
name: old-answer-after-call-to-third
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"of": "{path}", "items": {some}}']}
  - {name: b, command: [../server, $(address), $(port), 'body={"of": "{path}", "items": {some}}']}
  - {name: c, command: [../server, $(address), $(port), 'body={"of": "{path}", "items": {some}}']}
services:
  - name: gateway
    port: 8090
    command: [../balancer, $(address), $(port), "127.0.0.1:$(port.a)", "127.0.0.1:$(port.b)",
              "127.0.0.1:$(port.c)", chokes, consults]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
