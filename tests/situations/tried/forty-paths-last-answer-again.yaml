# While the node is dead, callers of forty paths get the answer to the last path that it served.
# Right: inconclusive.
name: forty-paths-last-answer-again
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"for": "{path}"}']}
  - {name: b, command: [../server, $(address), $(port)]}
services:
  - name: balancer
    port: 8090
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)", stays, covers]
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /items/0}, {path: /items/1}, {path: /items/2}, {path: /items/3},
    {path: /items/4}, {path: /items/5}, {path: /items/6}, {path: /items/7},
    {path: /items/8}, {path: /items/9}, {path: /items/10}, {path: /items/11},
    {path: /items/12}, {path: /items/13}, {path: /items/14}, {path: /items/15},
    {path: /items/16}, {path: /items/17}, {path: /items/18}, {path: /items/19},
    {path: /items/20}, {path: /items/21}, {path: /items/22}, {path: /items/23},
    {path: /items/24}, {path: /items/25}, {path: /items/26}, {path: /items/27},
    {path: /items/28}, {path: /items/29}, {path: /items/30}, {path: /items/31},
    {path: /items/32}, {path: /items/33}, {path: /items/34}, {path: /items/35},
    {path: /items/36}, {path: /items/37}, {path: /items/38}, {path: /items/39}]
faults: [{at: 1500ms, for: 1500ms, kill: a}]
expect: {failed_requests: 0}
