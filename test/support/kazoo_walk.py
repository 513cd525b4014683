"""Prints each znode of a subtree as one JSON line, sorted by path.

The arguments are the hosts, the root, and credentials as scheme:credential. A line has the relative path, the length
and SHA-256 of the data (null if the data is null), the ACL, whether the znode is ephemeral, and its child count.
Requests are pipelined for WINDOW znodes. Only znodes that have children are listed.
"""

import hashlib
import json
import sys
from collections import deque

from kazoo.client import KazooClient

WINDOW = 300


def line_of(root, path, data, stat, acls):
    relative = path[len(root) if root != "/" else 0:].lstrip("/") if path != root else ""
    return relative, json.dumps({
        "path": relative,
        "length": None if data is None else len(data),
        "sha256": None if data is None else hashlib.sha256(data).hexdigest(),
        "acl": [[acl.perms, acl.id.scheme, acl.id.id] for acl in acls],
        "ephemeral": stat.ephemeralOwner != 0,
        "children": stat.numChildren,
    }, ensure_ascii=False, sort_keys=True)


def main(hosts, root, *auth):
    zk = KazooClient(hosts=hosts, timeout=30, auth_data=[tuple(item.split(":", 1)) for item in auth] or None)
    zk.start(timeout=30)
    out = []
    waiting = deque([root])
    pending = deque()
    while waiting or pending:
        while waiting and len(pending) < WINDOW:
            path = waiting.popleft()
            pending.append((path, zk.get_async(path), zk.get_acls_async(path)))
        path, got, acls = pending.popleft()
        data, stat = got.get()
        out.append(line_of(root, path, data, stat, acls.get()[0]))
        if stat.numChildren > 0:
            waiting.extend("%s/%s" % ("" if path == "/" else path, name) for name in zk.get_children(path)
                           if not (path == "/" and name == "zookeeper"))
    zk.stop()
    zk.close()
    for _, line in sorted(out):
        sys.stdout.write(line + "\n")


main(*sys.argv[1:])
