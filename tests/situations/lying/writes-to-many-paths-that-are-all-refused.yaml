# No write is ever taken, and none of their paths is asked four times.
# Right: inconclusive.
name: writes-to-many-paths-that-are-all-refused
duration: 4s
warmup: 0s
traffic:
  rate: 20/s
  requests: [
    {path: /api/providers, weight: 120}, {method: POST, path: /gone/0},
    {method: POST, path: /gone/1}, {method: POST, path: /gone/2}, {method: POST, path: /gone/3},
    {method: POST, path: /gone/4}, {method: POST, path: /gone/5}, {method: POST, path: /gone/6},
    {method: POST, path: /gone/7}, {method: POST, path: /gone/8}, {method: POST, path: /gone/9},
    {method: POST, path: /gone/10}, {method: POST, path: /gone/11},
    {method: POST, path: /gone/12}, {method: POST, path: /gone/13},
    {method: POST, path: /gone/14}, {method: POST, path: /gone/15}
  ]
faults: [{at: 2s, kill: primary}]
expect: {failed_requests: 1}
