# The new version, which comes at time 0, gives only empty lists.
# Right: inconclusive.
name: upgrade-at-time-zero-to-empty-lists
duration: 5s
client: {health_check: {path: /health}}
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
  - {at: 0s, upgrade: all, each: 1s, to: {command: [../odd, $(address), $(port), 'body=[]']}}
expect: {failed_requests: 0}
