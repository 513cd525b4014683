/**
 * Defines the English text of each health finding: what the problem is, why it matters and what to do next. The UI's
 * translations use the same keys.
 */

export const HEALTH_FINDING_TEXTS = {
  unreachable: {
    title: 'No server answers',
    why: 'Either the ensemble is down, or this machine has lost its way to {servers}.',
    next: 'Check the network from here first, then whether the servers run.',
  },
  loginMissing: {
    title: 'The servers demand a login',
    why: 'None that they take was given, so no node could be read.',
    next: 'Connect with SASL, Kerberos or credentials of a scheme in enforce.auth.schemes.',
  },
  loginFailed: {
    title: 'The login failed',
    why: 'No node could be read, and clients that log in the same way are shut out too.',
    next: 'Check the credentials; with Kerberos also the ticket and the clocks. The log of a server that refused them says why.',
  },
  noLeader: {
    title: 'There is no leader',
    why: '{up} of {all} servers run. Until a majority agrees on a leader, nothing can be written.',
    next: 'Start the servers that are missing. If a majority runs, check that they reach each other on their quorum and election ports.',
  },
  twoLeaders: {
    title: 'More than one server leads: {servers}',
    why: 'They do not share their data: clients see different trees.',
    next: 'Compare the server lines in each zoo.cfg, and check that the connect string names one ensemble.',
  },
  down: {
    title: '{server} is down',
    why: '{up} of {all} voters are left; without a majority the ensemble stops.',
    next: 'Read the end of its log and start it. Meanwhile leave alone the servers that still serve.',
  },
  noAnswer: {
    title: '{server} does not answer',
    why: 'Connections are neither taken nor refused, so it may still run. {up} of {all} voters are left.',
    next: 'Look for a paused or stuck process, then at its machine and the network.',
  },
  hangs: {
    title: '{server} takes connections and does not answer',
    why: 'A TCP health check still passes, but its clients get no replies. {up} of {all} voters are left.',
    next: 'Check for a paused process, long garbage collections, swapping or a stuck disk.',
  },
  closes: {
    title: '{server} closes connections without a reply',
    why: 'It may be down behind a proxy, or it may only reject this machine. {up} of {all} voters are known to be up.',
    next: 'Check that it runs, whether its port needs TLS, and whether this machine has reached maxClientCnxns.',
  },
  outside: {
    title: '{server} runs and has not joined the others',
    why: 'It takes no writes, and its vote is missing: {up} of {all} are left.',
    next: 'Its log says why: often the quorum port is blocked, or initLimit is too short to load the data.',
  },
  unseen: {
    title: '{server} cannot be reached from here',
    why: 'The leader counts it as in sync, so only clients may be cut off from it.',
    next: 'Check its client port, the firewall and maxClientCnxns.',
  },
  observers: {
    title: 'The observer {server} is missing',
    why: 'It has no vote, but its clients now load the other servers.',
    next: 'Read the end of its log and start it.',
  },
  missing: {
    title: 'The leader misses a follower',
    why: '{up} of {all} voters are in sync; without a majority the ensemble stops.',
    next: 'Run zooscope check with all servers to see which one it is.',
  },
  elections: {
    title: '{value} elections in 15 minutes',
    why: 'Each one disconnects every client and stops writes.',
    next: 'Look in the logs of the former leaders for slow fsyncs, long garbage collections and lost connections.',
  },
  errors: {
    title: '{server} reports damaged data or a fatal error',
    why: 'Digest mismatches, failed snapshots and unrecoverable errors: {value}. After a mismatch, its tree differs from the leader’s.',
    next: 'Read its log to see which it was. After a mismatch, back up every server’s data directory and compare their trees: the leader’s may be the damaged one.',
  },
  diverged: {
    title: 'Servers hold different data at the same zxid',
    why: 'At zxid {zxid} their znode counts are {counts}. What a client reads depends on its server.',
    next: 'Back up every server’s data directory, then compare their trees to find which one is correct. The counts alone do not show that.',
  },
  fsync: {
    title: '{server} writes slowly to its disk',
    why: 'One fsync takes {value} (limit {limit}). Whenever the majority needs this server, every write waits for it.',
    next: 'See what else uses that disk, and give dataLogDir a device of its own.',
  },
  flood: {
    title: '{client} sends {value} requests a second',
    why: 'The other clients of {server} queue behind it (limit {limit}).',
    next: 'Find the program behind that address among the sessions; often it polls or retries without a pause.',
  },
  outstanding: {
    title: '{value} requests wait at {server}',
    why: 'More come in than it answers (limit {limit}). At globalOutstandingLimit it stops reading from clients.',
    next: 'Look for the busiest client among the sessions, then at the disk of the leader.',
  },
  latency: {
    title: '{server} takes {value} to answer',
    why: 'Locks and elections of its clients slow down with it (limit {limit}).',
    next: 'Look for a slow disk, long garbage collections or a busy client.',
  },
  lag: {
    title: '{server} is {value} changes behind',
    why: 'Its clients read old data, and after syncLimit the leader drops it.',
    next: 'Check its load and its network to the leader.',
  },
  probeFailed: {
    title: '{server} says it serves, and delivers nothing',
    why: 'A write through it did not come back as a notification: its clients may be missing changes.',
    next: 'Check that it still accepts sessions (maxClientCnxns). If it does, take a thread dump and read its log.',
  },
  probeSlow: {
    title: '{server} takes {value} to deliver a change',
    why: 'Its clients learn of changes that late (limit {limit}).',
    next: 'Look at its latency, and at the disk of the leader.',
  },
  probeRefused: {
    title: 'The probe may not write',
    why: 'Nothing is known of delivery: {reason}.',
    next: 'Give the probe an existing node below which this connection may create nodes.',
  },
  packet: {
    title: 'A write or reply has reached {value} of jute.maxbuffer',
    why: 'A value or a list of children that passes it can no longer be written or read: the client loses its connection.',
    next: 'Check that this connection uses the servers’ jute.maxbuffer. Then find the largest values and child lists (Space, or zooscope du).',
  },
  expired: {
    title: '{value} sessions expired in 15 minutes',
    why: 'Each lost its locks and ephemeral nodes.',
    next: 'Look for clients that crash or pause, and for session timeouts that are too short.',
  },
  descriptors: {
    title: '{server} uses {value} of its file descriptors',
    why: 'Without any it can neither take a client nor begin a log.',
    next: 'Look for a client that leaks connections, or raise ulimit -n.',
  },
  memory: {
    title: '{server} uses {value} of its memory',
    why: 'Garbage collections get long, and sessions expire during them.',
    next: 'Check in its GC log whether usage stays high after a collection. If so, raise -Xmx without making it swap.',
  },
  connections: {
    title: '{server} has {value} connections',
    why: 'If it fails, all of them reconnect to the others at once (limit {limit}).',
    next: 'Look for a client that leaks connections, or add observers.',
  },
  watches: {
    title: '{server} holds {value} watches',
    why: 'They take memory, and all are set anew after an election (limit {limit}).',
    next: 'Find the sessions that have the most.',
  },
  nodes: {
    title: 'The tree has {value} nodes',
    why: 'Snapshots, starts and elections take longer with each (limit {limit}).',
    next: 'See what fills the tree (Space, or zooscope du).',
  },
  data: {
    title: 'The tree holds {value}',
    why: 'Every server keeps it in memory, and a follower has to load it within initLimit (limit {limit}).',
    next: 'See what fills the tree (Space, or zooscope du).',
  },
  disk: {
    title: 'Logs and snapshots of {server} take {value}',
    why: 'A server whose disk is full stops (limit {limit}).',
    next: 'Check whether zoo.cfg sets autopurge.purgeInterval, which deletes old snapshots and logs.',
  },
  forbidden: {
    title: 'Not allowed below {path}: {paths}',
    why: 'Your rule says “{rule}”. Nodes against it: {value}.',
    next: 'Find out who writes them; change or delete them, or change the rule.',
  },
  tooFew: {
    title: 'Too few nodes below {path}: {value} of {limit}',
    why: 'Your rule says “{rule}”.',
    next: 'Check the programs that should be registered there.',
  },
  tooMany: {
    title: 'Too many nodes below {path}: {value}',
    why: 'Your rule says “{rule}”.',
    next: 'Check the program that should take them away.',
  },
  noPath: {
    title: '{path} does not exist',
    why: 'Your rule says “{rule}”.',
    next: 'Check the spelling of the path, then the programs that should have made it.',
  },
  unchecked: {
    title: 'A rule on {path} cannot be checked',
    why: '“{rule}”: {reason}.',
    next: 'Correct or narrow the rule, or give this connection the right to read there.',
  },
  alone: {
    title: 'One server holds everything',
    why: 'While it restarts nothing works, and with its disk the data is gone.',
    next: 'For production, run three servers on three hosts.',
  },
  evenVoters: {
    title: '{value} servers vote',
    why: 'They stand no more failures than {fewer} would.',
    next: 'Add a voter, or make one an observer.',
  },
  manyVoters: {
    title: '{value} servers vote',
    why: 'Every write waits for more than half of them.',
    next: 'Keep five voters, and make the others observers.',
  },
  sameHost: {
    title: '{value} voters run on {host}',
    why: 'If that host fails, {left} of {all} are left.',
    next: 'Move them to hosts of their own.',
  },
  differs: {
    title: 'Servers differ in {setting}',
    why: 'What a client gets depends on the server it meets: {values}.',
    next: 'Make them the same. When all servers are up, restart them one at a time.',
  },
  knownFaults: {
    title: 'ZooKeeper {release} has known faults',
    why: 'Apache lists {faults}.',
    next: 'Upgrade to {mended} or later, unless your distribution has backported the fixes.',
  },
  openAcl: {
    title: 'Everybody may change {paths}',
    why: 'Any client that can connect has more than read permission on these znodes. Affected among the root and its children: {value} of {all}.',
    next: 'Give them ACLs that name their users. A search for “acl world can write” finds those further down.',
  },
  quota: {
    title: '{path} uses {value} of its quota',
    why: 'At a hard limit writes are refused; at a soft one servers only log it.',
    next: 'See what fills it (Space, or zooscope du), or raise the quota.',
  },
  clientLimit: {
    title: '{client} has {value} of {limit} connections to {server}',
    why: 'At maxClientCnxns further ones from that machine are closed without a word.',
    next: 'Let its programs share a session, or raise maxClientCnxns.',
  },
  flapping: {
    title: 'Sessions expire often',
    why: '{server} has ended {value} since its start. Each lost its locks and ephemeral nodes.',
    next: 'Look for clients that crash, pause or end without closing their session.',
  },
  reconnecting: {
    title: 'Clients of {server} come and go',
    why: '{value} of its {all} connections are less than a minute old.',
    next: 'Unless they were just started, look for a reply beyond jute.maxbuffer, or a session for each request.',
  },
  noPurge: {
    title: 'Nothing seems to delete old logs on {server}',
    why: 'Its files take {value}, far more than three snapshots with their logs. A server whose disk is full stops.',
    next: 'Check whether zoo.cfg sets autopurge.purgeInterval, or a cleanup job runs.',
  },
  oldSnapshot: {
    title: '{server} goes {value} without a snapshot',
    why: 'A backup of snapshots alone is that old.',
    next: 'Back up the transaction logs with them, or lower snapCount.',
  },
  sharedLog: {
    title: '{server} keeps log and snapshots together',
    why: 'Writes wait for the disk while a snapshot is written.',
    next: 'Set dataLogDir to a device of its own, and move the log files there while the server is stopped.',
  },
  unlisted: {
    title: 'Only {value} of {all} members were asked',
    why: 'The others are not checked, and may fail unnoticed.',
    next: 'Name all servers in the connect string.',
  },
  words: {
    title: '{server} tells only part of its state',
    why: 'Apache’s servers allow only srvr by default: fsync, watches, size, open files, memory, settings and clients need more.',
    next: 'Add this to zoo.cfg and, when all servers are up, restart them one at a time: {setting}',
  },
  test: {
    title: 'A test from Zooscope',
    why: 'Alarms will arrive here.',
    next: 'Nothing has to be done.',
  },
};
