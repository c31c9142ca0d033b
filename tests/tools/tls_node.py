#!/usr/bin/python3
"""A server over TLS that says that it leads, in several records, and knows what was posted to it.

usage: tls_node.py PORT IDENTITY [CA]      with CA it demands a client certificate signed by that
"""

import http.server
import json
import socket
import ssl
import sys

BODY = json.dumps({"filling": "x" * 40000, "role": "leader"}).encode()
paths = {"/"}


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def handle(self):
        try:
            self.request.do_handshake()
        except ssl.SSLError:
            # Bytes that are left unread would turn the alert into a reset.
            while socket.socket.recv(self.request, 4096):
                pass
            return
        sys.stderr.write(f"protocol: {self.request.selected_alpn_protocol()}\n")
        super().handle()

    def do_GET(self):
        paths.add("/" + self.rfile.read(int(self.headers.get("Content-Length", 0))).decode())
        self.send_response(404 if self.path.startswith("/n") and self.path not in paths else 200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(BODY)))
        self.end_headers()
        self.wfile.write(BODY)

    do_POST = do_GET


context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(sys.argv[2])
context.set_alpn_protocols(["http/1.1"])
if len(sys.argv) > 3:
    context.load_verify_locations(sys.argv[3])
    context.verify_mode = ssl.CERT_REQUIRED
http.server.ThreadingHTTPServer.request_queue_size = 128
with http.server.ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler) as server:
    server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    server.serve_forever()
