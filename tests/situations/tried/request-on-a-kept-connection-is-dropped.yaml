# The standby hangs up on each second request of a connection, without an answer.
# Right: fail.
name: request-on-a-kept-connection-is-dropped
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
        r.turn = getattr(r, "turn", 0) + 1
        if r.turn > 1: r.status = 0
client: {profile: apiservice}
duration: 5s
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0}
