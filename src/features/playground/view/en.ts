/** Messages for the playground, where two clients try locks and other recipes on a local ensemble. */

export const playgroundMessages = {
  label: 'Try locks, elections, queues, counters and services',
  what: 'What to try',
  path: 'Path',
  pathHint: 'New nodes inherit the ACL. Activity does not record these writes, so they cannot be undone.',
  tryLock: 'Try a lock…',
  tryService: 'Try a service…',
  failed: 'This could not be done',
  recipe: { lock: 'Lock', election: 'Election', queue: 'Queue', counter: 'Counter', service: 'Service' },
  who: { you: 'You', second: 'Second client' },
  state: {
    idle: 'Takes no part yet',
    connecting: 'Opening a session',
    comesNext: 'Waiting for {time}: {n} client comes first | Waiting for {time}: {n} clients come first',
    waitsForEntry: 'Waiting for an entry for {time}',
    unsure: 'No connection. Only the servers know how long it is still kept.',
    crashed: 'Crashed. The servers end the session in about {time}.',
    crashedEnds: 'Crashed. The servers end the session any moment.',
    over: 'The session has ended, and its node is gone',
    deleted: 'Somebody deleted its node: it has nothing any more',
  },
  has: {
    lock: 'Holding the lock for {time}',
    election: 'Leading for {time}',
    queue: 'Working on “{entry}” for {time}',
    service: 'Registered for {time}',
  },
  hasPut: 'Has put in “{entry}”',
  counted: 'The counter was {n} after its last addition',
  countsNothing: 'Has added nothing yet',
  node: 'Node',
  fence: 'Fence',
  begin: { lock: 'Take the lock', election: 'Stand for election', queue: 'Take an entry', service: 'Register' },
  end: { lock: 'Release', election: 'Withdraw', queue: 'Done', service: 'Take out' },
  stop: 'Stop waiting',
  crash: 'Crash',
  put: 'Put in an entry',
  add: 'Add 1',
  entry: 'Mail {n}',
  explain: {
    lock: {
      idle: 'A lock lets one client at a time work. Take it, then have the second client ask for it, too.',
      alone: 'Its node stands first below the path, and that is the lock. Have the other client ask for it, too.',
      waits:
        'Each client has a numbered node and watches the one before its own. Release the lock or crash, and see when the next one gets it.',
      crashed:
        'The client went without a goodbye. The servers keep its session, and the lock, until they have heard nothing for {timeout}.',
      tookOver:
        'The session ended, its node went, and the next client has the lock. A process that only stood still would believe it still has it: the larger fence lets others refuse it.',
    },
    election: {
      idle: 'Of all candidates one leads. Stand for election, then have the second client stand, too.',
      alone: 'Its node stands first below the path, so it leads. Have the other client stand, too.',
      waits: 'The others stand by. Withdraw or crash, and see when the next one leads.',
      crashed:
        'The leader went without a goodbye. Nobody leads until the servers have heard nothing of it for {timeout}.',
      tookOver: 'The session ended, its node went, and the next candidate leads.',
    },
    queue: {
      idle: 'Each entry is worked on by one client. Put some in, then take them.',
      alone:
        'The entry stays in the queue, marked as taken, until the work is done. Crash before that, and see who gets it.',
      waits: 'The queue has nothing for one of them: put in an entry, and it is taken at once.',
      crashed:
        'The entry is still marked as taken. When the servers have heard nothing for {timeout}, the mark goes, and another client gets the entry.',
      tookOver:
        'The mark went with the session, and the other client works on the entry. No entry is lost, but its work may be done twice.',
    },
    service: {
      idle: 'An instance says where it is by a node that goes with its session. Register one, and look at Services.',
      alone: 'Clients of the service find the instance by its node. Delete that node: it registers again.',
      crashed:
        'Clients still find the instance, and try it in vain, until the servers have heard nothing of it for {timeout}.',
    },
    counter: 'Both may add at the same time: who was overtaken reads again, and no addition is lost or made twice.',
  },
  view: {
    practice: { name: 'Try it', show: 'Try locks, elections, queues and services' },
  },
  failures: {
    error: {
      TooManyParticipants: 'Too many clients take part',
    },
  },
};
