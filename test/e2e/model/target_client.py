"""The independent client of one ensemble in the target scenario. It runs in kazoo_driver.py."""

CHROOTS = ["", "/eu"]


def reset():
    for name in set(zk.get_children("/")) - {"zookeeper", "keeper"}:
        zk.delete("/" + name, recursive=True)
    for chroot in CHROOTS:
        for name in ["flag", "orders", "billing"]:
            zk.create(f"{chroot}/{name}", b"value", makepath=True)


def create_subtree(path):
    for chroot in CHROOTS:
        zk.ensure_path(f"{chroot}{path}/child")


def delete_subtree(path):
    for chroot in CHROOTS:
        zk.delete(chroot + path, recursive=True)


def read_all():
    znodes, level = [], [""]
    while level:
        replies = [(path, zk.get_async(path or "/")) for path in level if path not in ("/zookeeper", "/keeper")]
        listings = []
        for path, reply in replies:
            data, stat = reply.get()
            revision = f"{stat.mzxid} {stat.aversion}"
            znodes.append([path, {"data": (data or b"").decode(), "revision": revision, "pzxid": str(stat.pzxid)}])
            if stat.numChildren:
                listings.append((path, zk.get_children_async(path or "/")))
        level = [f"{path}/{name}" for path, listing in listings for name in listing.get()]
    return znodes
