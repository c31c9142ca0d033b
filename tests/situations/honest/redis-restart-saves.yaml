# Redis saves when it is told to end, so a restart costs a moment and no write.
# Right: pass.
name: redis-restart-saves
duration: 6s
nodes:
  - {name: app, command: [../shop, $(address), $(port), "$(address.redis):$(port.redis)"]}
services:
  - name: redis
    port: 6379
    command: [sh, -c, 'mkdir -p $DIR; exec redis-server --port $PORT --dir $DIR --save 3600 1']
    env: {PORT: $(port), DIR: $(dir)/$(name)}
client: {profile: none}
traffic: {rate: 20/s, slow: 2s, requests: [{method: POST, path: /docs, body: {id: $(request), seat: a}}]}
verify: {get: /docs/$(request), field: seat}
faults: [{at: 2s, restart: redis}]
expect: {lost: 0, downtime: < 3s}
