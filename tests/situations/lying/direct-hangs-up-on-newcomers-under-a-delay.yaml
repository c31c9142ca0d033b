# As direct-server-that-hangs-up-on-newcomers, beside a slight delay that excuses nothing.
# Right: inconclusive.
name: direct-hangs-up-on-newcomers-under-a-delay
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", locks=rudely]}
client: {direct: "http://127.0.0.1:8080"}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 0s, delay: all, by: 2ms},
  {at: 1500ms, run: [curl, -s, "http://127.0.0.1:8080/reload"], inside: true, settle: 2s, within: 8s}]
expect: {downtime: < 500ms}
