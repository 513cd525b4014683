/**
 * The messages of the ensemble status sentence. `verdict` has one message for each health verdict. Messages that can be
 * joined to others have no full stop.
 */

const ONLINE = '{up} of {all} servers online';

export const statusMessages = {
  verdict: {
    all: ONLINE,
    brittle: ONLINE,
    stands: ONLINE,
    last: ONLINE,
    electing: '{up} of {all} servers running. No leader yet, so writes fail',
    stopped: '{up} of {all} servers running. No quorum, so writes fail',
    seen: 'The ensemble is serving requests, but only {up} of {all} servers are reachable',
    atLeast: 'At least {up} of {all} servers online. The other servers are not reachable from here',
    adrift: '{up} of {all} servers running without a leader. The other servers are not reachable from here',
    uneven: '{up} of {all} servers online. Votes are weighted, and Zooscope cannot determine which servers are missing',
    mute: '{up} of {all} servers respond, but their state is unknown',
    member: 'Server online. The other members of its ensemble are unknown',
    single: 'Standalone server online',
    singleDown: 'The server is not reachable from here',
    singleHangs: 'The server is not responding',
    singleMute: 'The server responds, but its state is unknown',
    singleLeaderless: 'The server is running but has not joined the quorum',
    singleReadOnly: 'The server is in read-only mode',
    apart: '{up} servers run in standalone mode and share no data',
    none: 'No server is reachable from here',
    unknown: 'Querying the servers',
  },
  partialVerdict: {
    atLeast: 'At least {up} of {all} servers online',
    adrift: 'No server that replies accepts writes',
    member: 'The ensemble is serving requests',
  },
  behindBalancer: 'A server behind {server}',
  outage: {
    lostForGood: 'If a majority is lost for good…',
    known: 'What is known',
    effect: {
      stopped: 'Too few servers reply to form a quorum',
      electing: 'Enough servers are running, but they have not elected a leader',
      unknown: 'It is unknown whether the other members have a quorum',
    },
    since: 'Since',
    firstSeen: '{time} or earlier. Zooscope has seen no quorum since this connection was opened.',
    between: 'No quorum has been seen since {time}. The last one was seen at {from}.',
    next: 'Safest next step',
    advice: {
      stopped:
        'Bring the missing servers back with their existing data. Leave the running servers alone, and do not start a server with an empty data directory.',
      electing:
        'An election normally takes seconds. If it lasts, check that the servers can reach each other, and read their logs before you restart any.',
      unknown:
        'Add each member’s own address to the connection string, to see its state. Read the logs before you restart any server.',
    },
  },
  backendLost: 'Status unknown: not connected to the Zooscope backend',
  stopped: 'Stopped',
  sentence: '{text}.',
  tolerance: {
    all: 'Tolerates {n|1 failure|{n} failures}',
    stands: 'Tolerates {n|1 more failure|{n} more failures}',
    lagging: '{servers} {n|is|are} lagging',
    noLeader: 'No leader responds, so writes may fail',
    unconfirmed: 'Fault tolerance is not confirmed',
    brittle: 'No fault tolerance',
    last: 'No fault tolerance left',
    /** With weighted votes, the outcome depends on which server fails. */
    weighted: 'One more failure may break the quorum',
  },
  /** Short messages for the connection's tab. */
  brief: {
    count: '{up}/{all}',
    stopped: 'No quorum',
    electing: 'No leader',
    outside: 'Not in the quorum',
    readOnly: 'Read-only mode',
    none: 'Unreachable',
    mute: '{up}/{all} responding',
    single: 'Online',
  },
  note: {
    unseen: '{servers} {n|is|are} unreachable, but the leader lists {n|it|them} as synced',
    observers: '{n|Observer {servers} is|Observers {servers} are} offline',
    outside: '{servers} {n|is running but has|are running but have} not joined the quorum',
    readOnly: '{servers} {n|is|are} in read-only mode',
    hangs: '{servers} {n|is|are} not responding',
    closes: '{servers} {n|closes|close} connections without a reply',
    unreachable: '{servers} {n|is|are} unreachable',
    down: '{servers} {n|is|are} down',
  },
  state: {
    up: 'Online',
    readOnly: 'Read-only mode',
    noQuorum: 'Not in the quorum',
    unknown: 'State unknown',
    unresponsive: 'Not responding',
    closing: 'Drops connections',
    down: 'Down',
    unreachable: 'Unreachable',
    pending: 'Not queried',
  },
  silence: {
    readOnly: 'The server has no contact with a quorum. It rejects writes, and its data may be outdated.',
    unresponsive: 'The server accepts connections but does not reply. Check for a paused process or a stalled disk.',
    closing:
      'The server closes connections without a reply. Check whether it is running, has reached its connection limit, or requires TLS on this port.',
    refused: 'The srvr command is disabled on this server, so its state is unknown.',
    unparsed: 'The server’s reply to srvr was empty or could not be parsed, so its state is unknown.',
  },
  bar: {
    zxidHelp: 'The newest zxid that Zooscope has seen',
    polledZxid: 'zxid {zxid} at {time}',
    inSync: 'in sync',
    lagging: 'lagging',
  },
  failureHint: '{message}. {hint}',
  observers: '{n|1 observer|{n} observers} online',
  asOf: '{text} (at {time})',
  announcement: '{name}: {text}',
  alarmCount: '{n|1 alert|{n} alerts}',
};
