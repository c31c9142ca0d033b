# For 5 s callers wait 1.3 s, since the first node misses its replica.
# Right: inconclusive.
name: reads-wait-below-slow-for-a-dead-spare-under-worst-latency
duration: 10s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - r.adds = 'Access-Control-Allow-Origin:*\r\n'
      - "import socket; socket.socket().connect_ex(('127.0.0.1', 8082)) and sleep(1.3)"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - r.adds = 'Access-Control-Allow-Origin:*\r\n'
      - "pass"
  - {name: replica, command: [../scripted, $(address), $(port)]}
client: {attempt_timeout: 3s, request_deadline: 9s, health_check: {path: /health}}
traffic: {rate: 10/s, slow: 2s}
faults: [{at: 1s, kill: replica}, {at: 6s, kill: primary}]
expect: {worst_latency: < 1s}
