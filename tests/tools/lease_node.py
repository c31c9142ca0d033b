"""A small server that syncs each write before it answers, and leads while it holds a lease.

usage: lease_node.py PORT FOLDER [careful] [locked] [lazy] [flagged]

The lease is a link beside FOLDER, which stands for a store on another machine. A careful node syncs its own
disk before each renewal; any other renews whatever its disk does. It prints what became of each write.
A locked one refuses writes, a lazy one syncs only its 37th, and a flagged one appends by RWF_APPEND.
"""

import errno
import fcntl
import http.server
import itertools
import json
import os
import pathlib
import sys
import threading
import time

LEASE_S = 1.0
folder = pathlib.Path(sys.argv[2])
folder.mkdir(exist_ok=True)
lease = folder.parent / "lease"
log = os.open(folder / "log", os.O_WRONLY | os.O_CREAT | (0 if "flagged" in sys.argv else os.O_APPEND))
writes = itertools.count(1)
lock = os.open(folder.parent, os.O_RDONLY)


def holder():
    name, until = os.readlink(lease).split() if lease.is_symlink() else (None, 0)
    return name if float(until) > time.monotonic() else None


def renew():
    fcntl.flock(lock, fcntl.LOCK_EX)
    if holder() in (None, folder.name):
        fresh = folder.parent / str(time.monotonic_ns())
        fresh.symlink_to(f"{folder.name} {time.monotonic() + LEASE_S}")
        fresh.replace(lease)
    fcntl.flock(lock, fcntl.LOCK_UN)


def keep_renewing():
    while True:
        time.sleep(LEASE_S / 10)
        if "careful" in sys.argv:
            os.fsync(log)
        renew()


def store(line):
    began, fate = time.monotonic(), "kept"
    try:
        if "flagged" in sys.argv:
            os.pwritev(log, [line + b"\n"], 0, os.RWF_APPEND)
        else:
            os.write(log, line + b"\n")
        if "lazy" not in sys.argv or next(writes) == 37:
            os.fdatasync(log)
    except OSError as error:
        fate = errno.errorcode[error.errno]
    os.write(1, f"{fate} {time.monotonic() - began:.3f}\n".encode())
    return fate == "kept"


class Answer(http.server.BaseHTTPRequestHandler):
    def answer(self, status, **members):
        body = json.dumps(members).encode()
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        self.answer(200, leads=holder() == folder.name,
                    found=self.path[1:] in (folder / "log").read_text().split())

    def do_POST(self):
        line = self.rfile.read(int(self.headers["Content-Length"]))
        if "locked" in sys.argv:
            return self.answer(401)
        return self.answer(200 if holder() == folder.name and store(line) else 503)


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 128

    def handle_error(self, request, client_address):
        """Callers give up on a disk that hangs."""


renew()
threading.Thread(target=keep_renewing, daemon=True).start()
Server(("127.0.0.1", int(sys.argv[1])), Answer).serve_forever()
