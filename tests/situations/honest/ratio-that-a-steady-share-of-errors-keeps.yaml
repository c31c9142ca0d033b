# One caller in twenty gets an error, to the end and for ever, and one in five may.
# Right: pass.
name: ratio-that-a-steady-share-of-errors-keeps
duration: 6s
client: {profile: none}
faults: [{at: 1s, respond: primary, status: 503, ratio: 5%}]
expect: {success_ratio: ">= 80%"}
