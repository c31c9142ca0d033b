# The stream is silent for 3 s when a spare comes back, while reads go on.
# Right: inconclusive.
name: stream-stalls-when-a-spare-comes-back-beside-reads
duration: 10s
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
  - {name: third, port: 8082, command: [../scripted, $(address), $(port)]}
traffic: {rate: 20/s, requests: [{path: /}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, for: 2s, kill: third}, {at: 7500ms, kill: current}]
expect: {switchover: < 1s}
