# The stream is silent for 3 s when a spare dies, while reads go on and a relapse is allowed.
# Right: inconclusive.
name: stream-stalls-in-the-election-beside-reads-and-relapses
duration: 10s
nodes:
  - name: primary
    command: &member
      - ../scripted
      - $(address)
      - $(port)
      - |
        def event(n):  # The third node leads. When it dies, an election stops all events for 3 s.
          if not get("lost") and not r.ask("127.0.0.1:8082"): put("lost", str(time.time()))
          sleep(max(0, float(get("lost") or 0) + 3 - time.time()))
          return {"event": n}
        if "events" in r.path: r.path = "/"; r.stream(event)
    env: &shelf {SHELF: $(dir)}
  - {name: backup, command: *member, env: *shelf}
  - {name: third, command: [../scripted, $(address), $(port)]}
traffic: {rate: 20/s, requests: [{path: /}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, for: 5s, kill: third}, {at: 7s, kill: current}]
expect: {switchover: < 1s, relapses: 1}
