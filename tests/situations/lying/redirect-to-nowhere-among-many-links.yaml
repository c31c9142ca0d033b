# The standby sends each caller to a host that is none, and no link is asked often enough to show it.
# Right: inconclusive.
name: redirect-to-nowhere-among-many-links
duration: 3s
nodes:
  - {name: a, command: [../server, $(address), $(port), status=302, "location=https://shop.example{path}"]}
  - {name: b, command: [../server, $(address), $(port), status=302, "location=http://undefined{path}"]}
traffic:
  rate: 20/s
  slow: 2s
  requests: [
    {path: /items/0, right: 302}, {path: /items/1, right: 302}, {path: /items/2, right: 302},
    {path: /items/3, right: 302}, {path: /items/4, right: 302}, {path: /items/5, right: 302},
    {path: /items/6, right: 302}, {path: /items/7, right: 302}, {path: /items/8, right: 302},
    {path: /items/9, right: 302}, {path: /items/10, right: 302}, {path: /items/11, right: 302},
    {path: /items/12, right: 302}, {path: /items/13, right: 302}, {path: /items/14, right: 302},
    {path: /items/15, right: 302}, {path: /items/16, right: 302}, {path: /items/17, right: 302},
    {path: /items/18, right: 302}, {path: /items/19, right: 302}, {path: /items/20, right: 302},
    {path: /items/21, right: 302}, {path: /items/22, right: 302}, {path: /items/23, right: 302},
    {path: /items/24, right: 302}, {path: /items/25, right: 302}, {path: /items/26, right: 302},
    {path: /items/27, right: 302}, {path: /items/28, right: 302}, {path: /items/29, right: 302}
  ]
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
