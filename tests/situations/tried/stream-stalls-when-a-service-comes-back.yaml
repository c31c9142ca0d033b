# The stream is silent for 3 s when a service comes back, where a switchover of one is allowed.
# Right: fail.
name: stream-stalls-when-a-service-comes-back
duration: 9s
nodes:
  - name: primary
    command: &member
      - ../scripted
      - $(address)
      - $(port)
      - |
        def event(n):
          up = r.ask("127.0.0.1:8082")
          if not up: put("lost", "yes")
          if up and get("lost") and not get("back"): put("back", str(time.time()))
          sleep(max(0, float(get("back") or 0) + 3 - time.time()))
          return {"event": n}
        if "events" in r.path: r.path = "/"; r.stream(event)
    env: &shelf {SHELF: $(dir)}
  - {name: backup, command: *member, env: *shelf}
services:
  - {name: third, port: 8082, command: [../scripted, $(address), $(port)]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, for: 2500ms, kill: third}]
expect: {switchover: < 1s}
