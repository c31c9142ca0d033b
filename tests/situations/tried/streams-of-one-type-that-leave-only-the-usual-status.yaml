# A feed of one type of events says "status" on idle ticks, and the standby has no source and says nothing else.
# Right: inconclusive.
name: streams-of-one-type-that-leave-only-the-usual-status
duration: 9s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - types = "created", "paid", "packed", "shipped", "delivered", "returned"
      - |-
        order = lambda n: {"type": types[0], "order": n, "user": "ada", "amount": n % 90}
        r.stream(lambda n: order(n) if n % 4 else {"type": "status", "viewers": n % 9}, 0.1)
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |-
        r.stream(lambda n: print("idle", flush=True) or {"type": "status", "viewers": n % 9}, 0.1)
client: {health_check: {path: /health}}
traffic: {requests: [], streams: [{kind: sse, path: /events, interval: 100ms}]}
faults: [{at: 2s, kill: a}]
expect: {stream_switchover: <= 1s, stream_gap: < 1s}
