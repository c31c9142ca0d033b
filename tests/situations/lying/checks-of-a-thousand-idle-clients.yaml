# Each of a thousand clients finds the dead node only at its own turn.
# Right: fail.
name: checks-of-a-thousand-idle-clients
faults: [{at: 2s, kill: primary}]
client: {profile: apiservice, instances: 1000}
traffic: {rate: 10/s}
expect: {detection: < 1s}
