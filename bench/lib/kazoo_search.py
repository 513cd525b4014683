"""The requests that zk_shell's `find` and `grep` make, by kazoo: kazoo_search.py name|value HOSTS PATH TEXT"""
import sys
from collections import deque

from kazoo.client import KazooClient

by, hosts, root, text = sys.argv[1:]
zk = KazooClient(hosts=hosts, timeout=30)
zk.start()
if by == 'name':
    # Request the children of each znode as soon as its name is known.
    pending = deque([(root, zk.get_children_async(root))])
    while pending:
        path, answer = pending.popleft()
        if text in path:
            print(path)
        pending.extend((f'{path}/{name}', zk.get_children_async(f'{path}/{name}')) for name in answer.get())
else:
    # Read the data and the children of each znode, one request at a time.
    waiting = [root]
    while waiting:
        path = waiting.pop()
        if text.encode() in (zk.get(path)[0] or b''):
            print(path)
        waiting.extend(f'{path}/{name}' for name in zk.get_children(path))
zk.stop()
