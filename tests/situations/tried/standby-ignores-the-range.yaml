# Callers ask for a range, and the standby gives them the whole file with a 200.
# Right: inconclusive.
name: standby-ignores-the-range
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out, r.type, r.adds = 206, 'b' * 100, 'video/mp4', 'Content-Range: bytes 100-199/300\\r\\n'"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out, r.type = 200, 'a' * 100 + 'b' * 100 + 'c' * 100, 'video/mp4'"
traffic: {rate: 30/s, requests: [{path: /film, headers: {Range: bytes=100-199}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
