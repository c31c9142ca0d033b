# The emptied node says 500 to every caller for good; it never serves again.
# Right: inconclusive.
name: emptied-node-says-only-errors
duration: 4s
nodes:
  - name: a
    command: [sh, -c, 'mkdir -p $D; touch $D/pid; [ -e $D.ran ] && T=500; touch $D.ran;
                       exec ../server $A $P takes=${T:-201}']
    env: {D: "$(dir)/$(name)", A: "$(address)", P: "$(port)"}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
  - {name: c, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
faults: [{at: 1s, restart: a, data: lost}]
expect: {downtime: < 1s}
