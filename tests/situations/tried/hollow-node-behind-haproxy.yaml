# Every other caller gets an empty list from the start.
# Right: inconclusive.
name: hollow-node-behind-haproxy
seed: 1
duration: 5s
nodes:
- name: a
  command: [../server, $(address), $(port)]
- name: b
  command: [../server, $(address), $(port), 'body=[]']
services:
- name: lb
  port: 8090
  command: [../haproxy, $(dir), $(port), '$(address.a):$(port.a)', '$(address.b):$(port.b)']
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {rate: 30/s}
faults:
- {at: 2s, for: 300ms, pause: a}
expect: {failed_requests: 0}
