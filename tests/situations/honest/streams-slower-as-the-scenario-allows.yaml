# Green has fewer events than blue had, and the scenario says so.
# Right: pass.
name: streams-slower-as-the-scenario-allows
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lull=0.7]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, messages: any}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_gap: < 2s}
