# green answers 500 in its new version, and right again only after the way back.
# Right: inconclusive.
name: able-in-no-version-but-the-old
duration: 6500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
  - {name: red, port: 8082, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults:
  - {at: 300ms, upgrade: [blue, green], each: 1s, back: true,
     to: {command: [sh, -c, 's=200; [ $2 = green ] && s=500; exec ../server $0 $1 status=$s',
                    "$(address)", "$(port)", "$(name)"]}}
expect: {failed_requests: 0}
