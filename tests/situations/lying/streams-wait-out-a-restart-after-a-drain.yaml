# The stream cannot fail over. Its node drains for long, and is back at once.
# Right: inconclusive.
name: streams-wait-out-a-restart-after-a-drain
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", drains=1.5, cuts=yes, resumes=yes,
       "event=tick\nretry: 100"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", resumes=yes]}
client: {profile: none}
traffic: {rate: 0/s, slow: 1500ms, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, restart: blue}]
expect: {switchover: < 2s}
