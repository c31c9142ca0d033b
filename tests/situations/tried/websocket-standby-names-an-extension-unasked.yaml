# The standby names an extension that nobody asked for, which browsers refuse.
# Right: fail.
name: websocket-standby-names-an-extension-unasked
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - import base64, hashlib
      - key = r.headers['Sec-WebSocket-Key'].encode() + b'258EAFA5-E914-47DA-95CA-C5AB0DC85B11'
      - r.wfile.write(b'HTTP/1.1 101 X\r\nUpgrade:websocket\r\nConnection:Upgrade\r\nSec-WebSocket-Extensions:zip\r\n')
      - r.wfile.write(b'Sec-WebSocket-Accept:' + base64.b64encode(hashlib.sha1(key).digest()) + b'\r\n\r\n')
      - for n in range(200):r.wfile.write(b'\x81\x04tick'); sleep(0.05)
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {stream_gap: < 1s}
