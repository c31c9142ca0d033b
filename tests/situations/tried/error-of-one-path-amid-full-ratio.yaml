# One caller in millions fails where all must succeed.
# Right: fail.
name: error-of-one-path-amid-full-ratio
duration: 250s
client: {profile: none}
traffic: {rate: 10000/s}
faults: [{at: 2s, for: 100us, respond: primary, status: 500}]
expect: {success_ratio: 100%}
