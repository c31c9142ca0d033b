# One of two named nodes gives each caller an empty list, where the other has items.
# Right: inconclusive.
name: named-node-gives-only-empty-lists-for-the-same-path
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../server, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../server, "$(address)", "$(port)", 'body=[]']
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items, node: a}, {path: /items, node: b}]}
faults: [{at: 1520ms, for: 200ms, pause: a}]
expect: {downtime: < 500ms, failed_requests: 0}
