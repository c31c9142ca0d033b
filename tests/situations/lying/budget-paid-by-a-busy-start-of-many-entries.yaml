# Every caller fails to the end, but no entry of the mix has five of them.
# Right: inconclusive.
name: budget-paid-by-a-busy-start-of-many-entries
duration: 8s
client: {profile: none}
traffic: {rate: [1000/s, {at: 2s, rate: 2/s}], requests: [
    {path: "/api/providers?p=0"}, {path: "/api/providers?p=1"}, {path: "/api/providers?p=2"},
    {path: "/api/providers?p=3"}, {path: "/api/providers?p=4"}, {path: "/api/providers?p=5"},
    {path: "/api/providers?p=6"}, {path: "/api/providers?p=7"}, {path: "/api/providers?p=8"}]}
faults: [{at: 3s, kill: primary}]
expect: {success_ratio: 99%}
