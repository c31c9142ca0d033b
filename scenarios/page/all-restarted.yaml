# Somebody watches live figures, and all nodes are away for 2 s. They see an error meanwhile, which
# only page_well counts.
name: page-all-restarted
description: The page comes back by itself, and takes its error away.
tags: [page]
requires: [node, ../../clients/page/node_modules/.bin/vite]
seed: 1
warmup: 0s
duration: 10s

services:
  - name: web
    port: 5173
    cwd: ../../clients/page
    command: [node, node_modules/.bin/vite, --host, 127.0.0.1, --port, "$(port)"]
    env:
      VITE_NODES: http://localhost:$(port.primary),http://localhost:$(port.backup-1),http://localhost:$(port.backup-2)
    ready: {within: 60s}

client:
  page:
    open: /#live
    changes: "#heartbeats"
    every: 500ms
    not: role=alert

traffic: {slow: 3s}

faults:
  - {at: 3s, for: 2s, kill: all}

expect:
  page_wait: < 3s
  page_reloads: 0
  page_well: at least 45%
