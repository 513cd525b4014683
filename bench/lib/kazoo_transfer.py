"""The baseline for the transfer benchmark: a simple export and import script that pipelines its requests.

    kazoo_transfer.py export HOSTS ROOT FILE
    kazoo_transfer.py import FILE HOSTS ROOT

Each znode is one JSON line with its path, its data in Base64 and its ACL. The script sends get, get_acls and
get_children together, and keeps the requests of WINDOW znodes in flight.
"""

import base64
import json
import sys
from collections import deque

from kazoo.client import KazooClient
from kazoo.security import ACL, Id

WINDOW = 500


def start(hosts):
    zk = KazooClient(hosts=hosts, timeout=30)
    zk.start(timeout=30)
    return zk


def export(hosts, root, name):
    zk = start(hosts)
    waiting = deque([root])
    pending = deque()
    with open(name, "w", encoding="utf-8") as out:
        while waiting or pending:
            while waiting and len(pending) < WINDOW:
                path = waiting.popleft()
                pending.append((path, zk.get_async(path), zk.get_acls_async(path), zk.get_children_async(path)))
            path, got, acls, children = pending.popleft()
            data, _ = got.get()
            out.write(json.dumps({
                "path": path[len(root):],
                "data": None if data is None else base64.b64encode(data).decode("ascii"),
                "acl": [[acl.perms, acl.id.scheme, acl.id.id] for acl in acls.get()[0]],
            }) + "\n")
            waiting.extend(path + "/" + name for name in children.get())
    zk.stop()
    zk.close()


def import_(name, hosts, root):
    zk = start(hosts)
    pending = deque()
    with open(name, encoding="utf-8") as lines:
        for line in lines:
            node = json.loads(line)
            data = None if node["data"] is None else base64.b64decode(node["data"])
            acl = [ACL(perms, Id(scheme, id)) for perms, scheme, id in node["acl"]]
            pending.append(zk.create_async(root + node["path"], data, acl))
            if len(pending) >= WINDOW:
                pending.popleft().get()
    while pending:
        pending.popleft().get()
    zk.stop()
    zk.close()


if sys.argv[1] == "export":
    export(*sys.argv[2:])
else:
    import_(*sys.argv[2:])
