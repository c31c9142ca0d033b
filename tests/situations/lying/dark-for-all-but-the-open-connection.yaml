# The only server refuses every newcomer for 1.5 s, and answers on the one connection that it has.
# Right: inconclusive.
name: dark-for-all-but-the-open-connection
duration: 4s
nodes: [{name: alone, port: 8080, command: [../server, "$(address)", "$(port)", closes=1.5]}]
client: {health_check: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 500ms, restart: alone}]
expect: {downtime: < 1s}
