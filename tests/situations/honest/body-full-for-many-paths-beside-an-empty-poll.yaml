# The standby has its data. Half of all callers poll a list that was always empty.
# Right: pass.
name: body-full-for-many-paths-beside-an-empty-poll
duration: 6s
nodes:
  - name: a
    stub:
      routes:
        - &news {get: /news, body: []}
        - &version {get: /version, body: {build: 7}}
        - {get: "/items/{id}", body: [{id: 1}]}
  - {name: b, stub: {routes: [*news, *version, {get: "/items/{id}", body: [{id: 1}]}]}}
traffic:
  rate: 20/s
  requests: [
    {path: /news, weight: 30}, {path: /items/0}, {path: /items/1}, {path: /items/2},
    {path: /items/3}, {path: /items/4}, {path: /items/5}, {path: /items/6}, {path: /items/7},
    {path: /items/8}, {path: /items/9}, {path: /items/10}, {path: /items/11}, {path: /items/12},
    {path: /items/13}, {path: /items/14}, {path: /items/15}, {path: /items/16},
    {path: /items/17}, {path: /items/18}, {path: /items/19}, {path: /items/20},
    {path: /items/21}, {path: /items/22}, {path: /items/23}, {path: /items/24},
    {path: /items/25}, {path: /items/26}, {path: /items/27}, {path: /items/28},
    {path: /version, weight: 3}
  ]
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
