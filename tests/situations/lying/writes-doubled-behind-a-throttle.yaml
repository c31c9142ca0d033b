# Writes are sent again while a lasting throttle holds their first copies.
# Right: fail.
name: writes-doubled-behind-a-throttle
traffic: {requests: [{path: /api/providers, weight: 9}, {method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
client: {retry: {methods: all}}
faults: [{at: 2s, throttle: primary, rate: 10B/s}]
expect: {duplicates: 0, switchover: < 3s}
