# A feed of 24 types of events says "status" on idle ticks, and the standby goes on with all of them.
# Right: pass.
name: streams-of-24-types-that-all-go-on
duration: 8s
nodes:
  - name: a
    command: &server
      - ../scripted
      - $(address)
      - $(port)
      - types = [chr(97+i)*3+"ed" for i in range(24)]
      - |-
        order = lambda n: {"type": types[(n - n // 4) % 24], "order": n, "user": "ada", "amount": n % 90}
        r.stream(lambda n: order(n) if n % 4 else {"type": "status", "viewers": n % 9}, 0.1)
  - {name: b, command: *server}
client: {health_check: {path: /health}}
traffic: {requests: [], streams: [{kind: sse, path: /events, interval: 100ms}]}
faults: [{at: 3s, kill: a}]
expect: {stream_switchover: <= 1s, stream_gap: < 1s}
