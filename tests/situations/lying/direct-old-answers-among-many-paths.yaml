# Since the failover all callers get an old answer, and no path had been asked ten times.
# Right: inconclusive.
name: direct-old-answers-among-many-paths
duration: 3s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"at": "blue"}']}
  - {name: b, command: [../server, $(address), $(port), 'body={"at": "green"}']}
services:
  - name: front
    port: 8090
    command: [../balancer, $(address), $(port),
              '$(address.a):$(port.a)', '$(address.b):$(port.b)',
              chokes]
client: {direct: 'http://127.0.0.1:8090'}
traffic:
  rate: 20/s
  slow: 2s
  requests: [
    {path: /items/0}, {path: /items/1}, {path: /items/2}, {path: /items/3}, {path: /items/4},
    {path: /items/5}, {path: /items/6}, {path: /items/7}, {path: /items/8}, {path: /items/9},
    {path: /items/10}, {path: /items/11}
  ]
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 2}
