# Nobody fails over, and the four callers who came since have all given up.
# Right: inconclusive.
name: able-few-callers-who-all-give-up
duration: 8s
client: {profile: none}
traffic: {rate: 1/s, cancel: {ratio: 100%, after: 800ms}}
faults: [{at: 3500ms, pause: primary}]
expect: {cancelled: at most 10, failed_requests: 0}
