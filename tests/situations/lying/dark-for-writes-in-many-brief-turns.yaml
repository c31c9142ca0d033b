# No write is taken for 12 s, in turns that are each within the `outage`.
# Right: inconclusive.
name: dark-for-writes-in-many-brief-turns
duration: 20s
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {seat: a}}]}
faults:
  - {at: 1020ms, for: 950ms, wrong_role: all}
  - {at: 2020ms, for: 950ms, wrong_role: all}
  - {at: 3020ms, for: 950ms, wrong_role: all}
  - {at: 4020ms, for: 950ms, wrong_role: all}
  - {at: 5020ms, for: 950ms, wrong_role: all}
  - {at: 6020ms, for: 950ms, wrong_role: all}
  - {at: 7020ms, for: 950ms, wrong_role: all}
  - {at: 8020ms, for: 950ms, wrong_role: all}
  - {at: 9020ms, for: 950ms, wrong_role: all}
  - {at: 10020ms, for: 950ms, wrong_role: all}
  - {at: 11020ms, for: 950ms, wrong_role: all}
  - {at: 12020ms, for: 950ms, wrong_role: all}
expect: {outage: < 1s}
