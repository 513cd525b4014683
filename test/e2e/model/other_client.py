"""The independent client of the window model. It runs in kazoo_driver.py, and `args` is the root of its subtree."""

from threading import Event

from kazoo.exceptions import NoNodeError

root = args
known = {}
reacted = Event()
owner = make_digest_acl("deploy", "deploy-secret", all=True)
ACLS = {
    "open": [make_acl("world", "anyone", all=True)],
    "noAdmin": [make_acl("world", "anyone", read=True, write=True, create=True, delete=True), owner],
    "noRead": [make_acl("world", "anyone", admin=True), owner],
    "private": [owner],
}


def absolute(path):
    return (root + path).rstrip("/")


def create(path, data):
    zk.create(absolute(path), data.encode())


def set_data(path, data):
    zk.set(absolute(path), data.encode())


def set_acl(path, name):
    zk.set_acls(absolute(path), ACLS[name])


def delete(path):
    zk.delete(absolute(path), recursive=True)


def react(path, data):
    """Resets the znode as soon as it changes, or deletes it if `data` is empty."""
    def on_change(event):
        if event.type == "CHANGED":
            set_data(path, data) if data else delete(path)
            reacted.set()
    reacted.clear()
    zk.get(absolute(path), watch=on_change)


def await_reaction():
    assert reacted.wait(30), "The saved value did not reach the server."


def clear():
    """Empties the subtree. Its root stays, so that the rows of other windows do not move."""
    zk.ensure_path(root)
    for name in zk.get_children(root):
        delete("/" + name)
    set_data("/", "")
    known.clear()


def read_changes():
    """Returns the znodes whose stat has changed since the last call, with None for a deleted one."""
    replies = [(path, zk.exists_async(absolute(path))) for path in known]
    pending = [path for path, reply in replies if reply.get() != known[path]] if known else ["/"]
    changes = {}
    for path in pending:
        reads = [read(absolute(path)) for read in (zk.get_async, zk.get_acls_async, zk.get_children_async)]
        try:
            (data, stat), (acl, _), names = [read.get() for read in reads]
        except NoNodeError:
            known.pop(path, None)
            changes[path] = None
            continue
        known[path] = stat
        changes[path] = {"data": (data or b"").decode(), "stat": stat, "acl": acl, "children": sorted(names)}
        children = [path.rstrip("/") + "/" + name for name in names]
        pending.extend(child for child in children if child not in known)
    return changes
