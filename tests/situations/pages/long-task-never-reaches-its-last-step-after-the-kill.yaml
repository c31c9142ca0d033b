# The last step knows one node, and no task gets so far between the kill and the end.
# Right: inconclusive.
name: long-task-never-reaches-its-last-step-after-the-kill
duration: 7s
nodes: 2
warmup: 0s
traffic: {slow: 5s}
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let n = 0;"
      - "go = async () => { if (n++) { await at(0, '/api/providers'); show('Done'); }"
      - "else { await ask('/api/raft/status'); show('Step'); } };"
client: {page: {task: ../tasks/long.mjs, not: role=alert, every: 1s}}
faults: [{at: 3900ms, kill: primary}]
expect: {page_well: 100%, page_wait: < 5s}
