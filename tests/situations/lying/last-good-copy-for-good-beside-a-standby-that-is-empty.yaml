# The standby has only empty answers, so the gateway gives callers the dead primary's last one for good.
# Right: inconclusive.
name: last-good-copy-for-good-beside-a-standby-that-is-empty
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - &now |
        r.status, r.out = 200, json.dumps({"seats": [1, 2, 3], "as_of": "%.3f" % time.time()})
        r.adds = "As-Of: %.3f\r\n" % time.time()
  - name: standby
    command: [../scripted, $(address), $(port), *now, 'r.out = "{}"']
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.primary):$(port.primary)"
      - "$(address.standby):$(port.standby)"
      - |
        if time.time() > memory.get("until", 0):
            r.serve()
            if r.status == 200 and "seats" in r.out:
                memory["copy"] = r.out
                memory["until"] = time.time() + 1
        r.status, r.out = 200, memory["copy"]
        print("%.3f %s 200 - /seats" % (time.time(), json.loads(r.out)["as_of"]), flush=True)
client: {direct: "http://127.0.0.1:8090"}
duration: 11s
traffic:
  rate: 30/s
  requests: [{path: /seats}]
faults: [{at: 5s, kill: primary}]
expect: {switchover: < 2s, failed_requests: 0}
