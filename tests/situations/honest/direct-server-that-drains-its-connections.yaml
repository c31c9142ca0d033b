# A server that has closed its listener answers on what is open. Those answers are its own.
# Right: pass.
name: direct-server-that-drains-its-connections
duration: 6s
nodes: [{name: alone, port: 8080, command: [../server, "$(address)", "$(port)", closes=1.5]}]
client: {direct: "http://127.0.0.1:8080"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 500ms, restart: alone}]
expect: {downtime: < 6s}
