# Answers are shorter after the freeze, those that waited in it like all later ones.
# Right: pass.
name: body-that-shrinks-during-a-freeze
duration: 4s
nodes: [{name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body={long}", shrinks=yes]}]
client: {direct: "http://127.0.0.1:8080"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, for: 1s, pause: blue}]
expect: {success_ratio: 100%}
