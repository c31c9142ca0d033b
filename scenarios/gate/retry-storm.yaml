# Asked:   every node answers 503 for two seconds. How many requests do the nodes get for each that a caller makes?
# Why:     a client that asks everybody when nobody can answer multiplies the load just when there is too much of it: the
#          storm outlives its cause. A retry budget is what bounds it.
# Noticed: errors for as long as all nodes answer so, and nothing after.
name: retry-storm
description: All nodes answer 503; retries stay within the budget, and service is back as soon as the nodes are.
tags: [gate]
asks: [attempts_per_request]
seed: 1
warmup: 1s
duration: 8s

client:
  retry: {attempts: 3, methods: idempotent, budget: 10%}

traffic:
  rate: 300/s

faults:
  - {at: 2s, for: 2s, respond: all, status: 503}

expect:
  attempts_per_request: at most 1.2
  failed_requests: == 0          # nothing could answer them: unavoidable, each of them
  unavoidable: at least 400
