# The only server leaves every newcomer waiting for 2 s, and answers on the one connection that it has.
# Right: inconclusive.
name: dark-for-all-who-are-not-accepted
duration: 5s
nodes: [{name: alone, port: 8080, command: [../server, "$(address)", "$(port)", ignores=2]}]
client: {health_check: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 500ms, restart: alone}]
expect: {downtime: < 1s}
