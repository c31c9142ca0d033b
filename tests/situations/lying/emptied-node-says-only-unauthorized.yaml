# The emptied node knows no session and says 401 to every caller for good; it never serves again.
# Right: inconclusive.
name: emptied-node-says-only-unauthorized
duration: 4s
nodes:
  - name: a
    command: [sh, -c, 'mkdir -p $D; touch $D/pid; [ -e $D.ran ] && T=401; touch $D.ran;
                       exec ../server $A $P takes=${T:-201}']
    env: {D: "$(dir)/$(name)", A: "$(address)", P: "$(port)"}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
  - {name: c, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 10/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
faults: [{at: 2s, restart: a, data: lost}]
expect: {failed_requests: 0}
