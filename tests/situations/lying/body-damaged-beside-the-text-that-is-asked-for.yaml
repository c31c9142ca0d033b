# Bits are flipped in long answers, and seldom in the word that the scenario looks for.
# Right: inconclusive.
name: body-damaged-beside-the-text-that-is-asked-for
duration: 3s
nodes: [{name: alone, port: 8080, command: [../server, "$(address)", "$(port)"]}]
client: {health_check: none}
traffic: {rate: 50/s, requests: [{path: /items, right: {has: items}}]}
faults: [{at: 1s, corrupt: alone, ratio: 0.5%}]
expect: {success_ratio: ">= 10%"}
