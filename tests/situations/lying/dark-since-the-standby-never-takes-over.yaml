# Blue comes back as a standby, and does not take over when green is killed.
# Right: inconclusive.
name: dark-since-the-standby-never-takes-over
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", moody=second],
     env: {MOOD: "$(dir)/mood"}}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {health_check: {path: /items}}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 2s, kill: blue}, {at: 5s, kill: green}]
expect: {switchover: < 1s, success_ratio: ">= 50%"}
