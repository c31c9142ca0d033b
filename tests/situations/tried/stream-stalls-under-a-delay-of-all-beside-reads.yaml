# The stream is silent for 3 s while all nodes are 10 ms late, and reads go on.
# Right: fail.
name: stream-stalls-under-a-delay-of-all-beside-reads
duration: 8s
nodes:
  - name: primary
    command: &member
      - ../scripted
      - $(address)
      - $(port)
      - |
        def event(n):
          if not get("began"): put("began", str(time.time()))
          if 1.5 < (since := time.time() - float(get("began"))) < 4.5: sleep(4.5 - since)
          return {"event": n}
        if "events" in r.path: r.path = "/"; r.stream(event)
    env: &shelf {SHELF: $(dir)}
  - {name: backup, command: *member, env: *shelf}
  - {name: third, port: 8082, command: [../scripted, $(address), $(port)]}
traffic: {rate: 20/s, requests: [{path: /}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 0s, delay: all, by: 10ms}, {at: 5s, kill: current}]
expect: {switchover: < 1s}
