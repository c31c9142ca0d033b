# The new version, which comes before any request, says only 404.
# Right: inconclusive.
name: upgrade-before-any-request-to-404
duration: 5s
warmup: 0s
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
        pass
traffic: {rate: 20/s, requests: [{path: /}]}
faults: 
  - {at: 0s, upgrade: all, each: 1s, to: {command: [../scripted, $(address), $(port), r.status = 404]}}
expect: {failed_requests: 0}
