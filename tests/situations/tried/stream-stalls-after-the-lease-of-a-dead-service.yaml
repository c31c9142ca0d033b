# The stream flows for a lease of 1.5 s and is then silent for 3 s, which looks like a relapse.
# Right: inconclusive.
name: stream-stalls-after-the-lease-of-a-dead-service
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
          if 1.5 < (since := time.time() - float(get("lost") or 0)) < 4.5: sleep(4.5 - since)
          return {"event": n}
        if "events" in r.path: r.path = "/"; r.stream(event)
    env: &shelf {SHELF: $(dir)}
  - {name: backup, command: *member, env: *shelf}
services:
  - {name: third, port: 8082, command: [../scripted, $(address), $(port)]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: third}]
expect: {switchover: < 1s, relapses: 1}
