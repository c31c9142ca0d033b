# The stream moves at once, and is silent for 3 s when a spare dies later.
# Right: inconclusive.
name: stream-stalls-at-a-spare-after-a-good-failover
duration: 9s
nodes:
  - name: primary
    command: &member
      - ../scripted
      - $(address)
      - $(port)
      - |
        def event(n):
          if not get("lost") and not r.ask("127.0.0.1:8082"): put("lost", str(time.time()))
          sleep(max(0, float(get("lost") or 0) + 3 - time.time()))
          return {"event": n}
        if "events" in r.path: r.path = "/"; r.stream(event)
    env: &shelf {SHELF: $(dir)}
  - {name: backup, command: *member, env: *shelf}
  - {name: third, port: 8082, command: [../scripted, $(address), $(port)]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, for: 2500ms, kill: current}, {at: 4500ms, kill: third}]
expect: {switchover: < 1s}
