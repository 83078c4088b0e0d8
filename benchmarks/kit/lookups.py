"""Looks schemas up by id on one local node, and checks every response. Connections are kept alive, without pipelining.

  lookups.py PREFIX ROUNDS WARM_UP_LIMIT_S PORT PID
"""
import http.client
import itertools
import json
import re
import socket
import sys
import time

import cpu

HOST = "127.0.0.1"
TYPE = "application/vnd.schemaregistry.v1+json"
CONNECTIONS = 4
SCHEMAS = 50
SAMPLE_S = 2
TIMEOUT_S = 60
LENGTH = re.compile(rb"\r\ncontent-length: *(\d+)", re.IGNORECASE)


def call(connection, method, path, body=None):
    connection.request(method, path, body, {"Content-Type": TYPE} if body else {})
    response = connection.getresponse()
    if response.status != 200:
        sys.exit(f"{method} {path} returned {response.status}: {response.read()}")
    return response.read()


def register(connection, number):
    """Returns the request that looks a new schema up, and the body that must come back."""
    schema = {"type": "record", "name": f"Lookup{number}", "fields": [{"name": "id", "type": "long"}]}
    created = call(connection, "POST", f"/subjects/lookup-{number}/versions", json.dumps({"schema": json.dumps(schema)}))
    path = f"/schemas/ids/{json.loads(created)['id']}"
    body = call(connection, "GET", path)
    if json.loads(json.loads(body)["schema"]) != schema:
        sys.exit(f"{path} returned another schema: {body}")
    return f"GET {path} HTTP/1.1\r\nHost: {HOST}\r\nAccept: {TYPE}\r\n\r\n".encode(), body


def send(connection, lookups):
    request, expected = next(lookups)
    connection.sendall(request)
    return expected


def receive(connection, expected):
    response = b""
    while True:
        response += connection.recv(65536) or sys.exit("the node closed a connection")
        head, blank_line, body = response.partition(b"\r\n\r\n")
        length = LENGTH.search(head)
        if blank_line and (not length or len(body) >= int(length[1])):
            break
    if not head.startswith(b"HTTP/1.1 200") or body != expected:
        sys.exit(f"expected {expected}, but received {response}")


def sample(connections, lookups, pid):
    """Returns the number of lookups, and the node's usage."""
    before = cpu.usage([pid])
    pending = {connection: send(connection, lookups) for connection in connections}
    count = len(connections)
    while time.monotonic() < before.wall + SAMPLE_S:
        for connection in connections:
            receive(connection, pending[connection])
            pending[connection] = send(connection, lookups)
        count += len(connections)
    for connection in connections:
        receive(connection, pending[connection])
    return count, cpu.usage([pid]).since(before)


def main(prefix, rounds, limit_s, port, pid):
    setup = http.client.HTTPConnection(HOST, port, timeout=TIMEOUT_S)
    lookups = itertools.cycle([register(setup, number) for number in range(SCHEMAS)])
    connections = [socket.create_connection((HOST, port), TIMEOUT_S) for _ in range(CONNECTIONS)]
    deadline = time.monotonic() + limit_s
    quiet_samples = 0
    while quiet_samples < 3 and time.monotonic() < deadline:
        _, used = sample(connections, lookups, pid)
        quiet_samples = quiet_samples + 1 if used.is_warm() else 0
    cpu.write_rows(prefix, "ottla", "lookup", 0, warmed_up=quiet_samples == 3)
    for round_number in range(1, rounds + 1):
        count, used = sample(connections, lookups, pid)
        cpu.write_rows(prefix, "ottla", "lookup", round_number,
                       lookups_per_s=count / used.wall, broker_cpu_ms_per_op=1000 * used.total / count)


if __name__ == "__main__":
    main(sys.argv[1], *map(int, sys.argv[2:]))
