# The p95 of the success ratio looks only at runs whose kill met nobody.
# Right: fail.
name: pooled-success-ratio-from-the-good-end
repeat: 20
client: {profile: none}
faults: [{at: 2s, for: 4s, kill: one}]
expect: {success_ratio.p95: 99%}
