# The standby gives only its start page, from the kill at time 0 on.
# Right: inconclusive.
name: standby-gives-html-after-a-kill-at-time-zero
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        pass
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.type, r.out = 200, "text/html", "<h1>Welcome to this server</h1>"
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 0s, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0}
