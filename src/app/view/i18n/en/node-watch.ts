/** Messages for the Watch tab of a znode, including the descriptions of the watch types. */

export const nodeWatchMessages = {
  kinds: {
    data: 'Data, once',
    children: 'Children, once',
    exists: 'Existence, once',
    persistent: 'Persistent',
    recursive: 'Recursive',
  },
  texts: {
    data: 'One event, when the data changes or the node is deleted.',
    children: 'One event, when a child comes or goes or the node is deleted.',
    exists: 'One event, when the node is created, deleted or its data changes.',
    persistent: 'Every change of its data and of its list of children, until you stop.',
    recursive: 'Every change of the node and of everything below it, until you stop.',
  },
  follow: { persistent: 'Follow this node', recursive: 'Follow everything below' },
  kindNames: { persistent: 'persistent watch', recursive: 'recursive watch' },
  startFollowing: 'Follow',
  more: 'More: watches that fire once',
  start: 'Watch',
  stop: 'Stop',
  watching: 'Watching since {time}',
  events: '{n} event | {n} events',
  ended: 'Ended: the session expired or moved to an older server',
  fired: 'Fired at {time}, gone',
  unread:
    'This session may not read the node. Newer servers (since 3.8.4 and 3.9.2) tell it nothing of the node until it may.',
  unreadRecursive:
    'This session may not read the node. Newer servers (since 3.8.4 and 3.9.2) tell it only of the nodes below that it may read.',
  covers: 'A recursive watch on {path} covers this node too.',
  recent: 'Recent events here',
  noEvents: 'No event yet',
  noEventsText: 'Follow the node: what happens to it appears here and in the live feed.',
  failed: 'The watch could not be set',
  removeFailed: 'The watch could not be removed',
  listFailed: 'The watches could not be listed',
  title: 'Watch {name}',
  heading: 'Watch this node',
};
