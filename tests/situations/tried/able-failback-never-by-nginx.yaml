# nginx keeps callers at the backup.
# Right: fail.
name: able-failback-never-by-nginx
duration: 5s
nodes: [{name: blue}, {name: green}]
requires: [nginx]
services:
  - {name: front, port: 8090, command: [../nginx, $(dir), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)']}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 1s, kill: blue}]
expect: {failed_requests: 0, failback: < 1s}
