# Then:    March 2017. A server of Discord's presence service locked up. Millions of sessions turned to the others
#          at once and overwhelmed them, and what piled up meanwhile used up the callers' memory. Discord then
#          limited what may be under way, and let the rest fail at once.
# Source:  https://status.discordapp.com/incidents/dj3l6lw926kl
# Here:    one of two nodes freezes, and a second of sixfold load stands for the herd. The node that is left
#          could bear the usual load, but does not get through what the herd left. Memory is not modelled.
# Cure:    --set traffic.max_in_flight=30
#          What is not sent counts as waiting until the end, so look at the downtime, not at latencies.
name: discord-2017
description: A herd falls on the node that is left, and nothing limits what is under way.
tags: [outages]
seed: 1
duration: 10s

nodes:
  - {name: a, stub: &node {capacity: 100/s}}
  - {name: b, stub: *node}

client: {order: round-robin, attempt_timeout: 1s}

traffic:
  rate: [70/s, {at: 2s, rate: 420/s}, {at: 3s, rate: 70/s}]

faults:
  - {at: 1s, pause: a}

expect:
  downtime: < 4s
