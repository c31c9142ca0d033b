# Under the peak the servers break exports off after 15 of 40 rows; these have no length.
# Right: inconclusive.
name: peak-cuts-answers-plain
duration: 7s
nodes:
  - name: a
    command: &moody [../moody, $(address), $(port), type=text/csv, length=no, rows=40, over=26, over.rows=15]
  - {name: b, command: *moody}
traffic:
  rate: [10/s, {at: 2s, rate: 40/s}]
  requests: [{path: /export}]
expect: {failed_requests: 0, downtime: < 500ms}
