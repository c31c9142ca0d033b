# After the way back the old version says 409 to every caller, as the new one changed its data.
# Right: inconclusive.
name: upgrade-way-back-says-only-not-found
duration: 5s
nodes:
  - name: a
    command: [sh, -c, '[ -e $D/v2 ] && T=409; exec ../server $A $P takes=${T:-201}']
    env: {D: "$(dir)", A: "$(address)", P: "$(port)"}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
  - {name: c, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
faults:
  - {at: 1s, upgrade: a, each: 2s, back: true,
     to: {command: [sh, -c, 'touch $D/v2; exec ../server $A $P']}}
expect: {downtime: < 1s}
