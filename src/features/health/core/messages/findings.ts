/**
 * Defines the English text of each health finding: what the problem is, why it matters and what to do next. The UI's
 * translations use the same keys.
 */

import { BACKUP_FINDING_TEXTS } from './backup-findings.ts';
import { FORECAST_FINDING_TEXTS } from './forecasts.ts';

export const HEALTH_FINDING_TEXTS = {
  ...BACKUP_FINDING_TEXTS,
  ...FORECAST_FINDING_TEXTS,
  unreachable: {
    title: 'No server is reachable from here',
    why: 'Either this computer’s link to {servers} has failed, or the ensemble is down. The state of the servers is unknown.',
    next: 'Check this computer’s network connection, then check that the servers are running.',
  },
  loginMissing: {
    title: 'The servers require authentication',
    why: 'No znode could be read, because the connection has no credentials that the servers accept.',
    next: 'Connect with SASL, Kerberos, or credentials for a scheme listed in enforce.auth.schemes.',
  },
  loginFailed: {
    title: 'Authentication failed',
    why: 'No znode could be read, because authentication failed. Other clients that authenticate in the same way are also rejected.',
    next: 'Check the credentials. A SASL password also needs zookeeper.fips-mode=false on the servers. For Kerberos, also check the ticket and the system clocks. The server log shows why authentication failed.',
  },
  noLeader: {
    title: 'The ensemble has no leader',
    why: 'Servers running: {up} of {all}. The ensemble cannot accept writes until a quorum elects a leader.',
    next: 'Start the servers that are down. If a majority is already running, check that the servers can reach each other on their quorum and election ports. If the data of a majority is lost for good, follow docs/lost-quorum.md.',
  },
  leaderUnknown: {
    title: '{server} is running but has not joined the quorum',
    why: 'No server that replies accepts writes. It is unknown whether the other members have a quorum.',
    next: 'Add each member’s own address to the connection string, to see its state. Read the logs before you restart any server. If a majority of Apache servers has lost its data, follow docs/lost-quorum.md.',
  },
  noWrites: {
    title: 'No server that replies accepts writes',
    why: 'It is unknown whether the other members have a quorum.',
    next: 'Add each member’s own address to the connection string, to see its state. Read the logs before you restart any server. If a majority of Apache servers has lost its data, follow docs/lost-quorum.md.',
  },
  readOnly: {
    title: '{server} is in read-only mode',
    why: 'This server has no contact with a quorum. It rejects writes, and its data may be outdated.',
    next: 'Check that the other members are running, and that this server can reach them. It then rejoins by itself.',
  },
  twoLeaders: {
    title: 'Multiple servers report being the leader: {servers}',
    why: 'These servers do not replicate to each other, so their clients see different data.',
    next: 'Compare the server.N lines in each zoo.cfg, and check that all servers in the connection string belong to the same ensemble.',
  },
  down: {
    title: '{server} is down',
    why: 'Voting members online: {up} of {all}. The ensemble serves only while it has a quorum.',
    next: 'Check the end of the server’s log, then start the server. Do not restart the other servers in the meantime.',
  },
  noAnswer: {
    title: '{server} is not responding',
    why: 'Connections are neither accepted nor refused, so the server may still be running. Voting members online: {up} of {all}.',
    next: 'Check whether the server process is paused or hung, then check its host and the network.',
  },
  hangs: {
    title: '{server} accepts connections but does not respond',
    why: 'TCP health checks still pass, but clients get no replies from this server. Voting members online: {up} of {all}.',
    next: 'Check for a paused process, long GC pauses, swapping or a stalled disk.',
  },
  closes: {
    title: '{server} closes connections without responding',
    why: 'The server may be down behind a proxy, or it may be rejecting only this computer. Voting members known to be online: {up} of {all}.',
    next: 'Check whether the server is running, whether its port requires TLS, and whether this computer has reached the maxClientCnxns limit.',
  },
  outside: {
    title: '{server} is running but has not joined the quorum',
    why: 'This server does not accept writes and does not count towards the quorum. Voting members online: {up} of {all}.',
    next: 'Check the server’s log. Common causes are a blocked quorum port and an initLimit that is too short to load the data.',
  },
  unseen: {
    title: '{server} is unreachable from this computer',
    why: 'The leader still lists this server as synced, so the problem may affect only client connections.',
    next: 'Check the server’s client port, the firewall and maxClientCnxns.',
  },
  observers: {
    title: 'Observer {server} is unavailable',
    why: 'The quorum is not affected, but the observer’s clients now add load to the other servers.',
    next: 'Check the end of the observer’s log, then start the observer.',
  },
  missing: {
    title: 'A follower is not in sync with the leader',
    why: 'Voting members in sync: {up} of {all}. The ensemble stops serving if it loses its quorum.',
    next: 'To identify the follower, run zooscope check with all servers in the connection string.',
  },
  refusing: {
    title: 'Member {id} refuses connections at {server}',
    why: 'The member list does not confirm this address, but other members were found in the same way. This member is probably down, which reduces the fault tolerance.',
    next: 'Check that the server is running. If it has another client address, add that to the connection string.',
  },
  elections: {
    title: 'Frequent leader elections: {value} in 15 minutes',
    why: 'Each election disconnects all clients and interrupts writes.',
    next: 'Check the logs of the previous leaders for slow fsyncs, long GC pauses and lost connections.',
  },
  errors: {
    title: '{server} reports a digest mismatch or a serious error',
    why: 'Total of digest mismatches, failed snapshots and unrecoverable errors: {value}. A digest mismatch can mean that the server’s data differs from the leader’s. A server that receives a snapshot from the leader during writes can also count harmless mismatches.',
    next: 'Check the server’s log to see which error occurred. After a digest mismatch, back up every server’s data directory and compare the data. If it differs, the corrupt copy may be the leader’s.',
  },
  diverged: {
    title: 'Servers have different data at the same zxid',
    why: 'At zxid {zxid}, the znode counts are {counts}. Clients get different results from different servers.',
    next: 'Back up every server’s data directory, then compare the data. The znode counts alone do not show which server is correct.',
  },
  fsync: {
    title: 'Slow disk writes on {server}',
    why: 'The average fsync takes {value} (threshold: {limit}). Writes are delayed whenever the leader has to wait for this server.',
    next: 'Check whether other processes use the same disk, and put dataLogDir on a dedicated device.',
  },
  flood: {
    title: '{client} is sending {value} requests per second',
    why: 'A very busy client slows down the other clients of {server}. The alert threshold is {limit} requests per second.',
    next: 'Look up the client’s address in the session list to identify the application. A common cause is polling or retrying without a delay.',
  },
  outstanding: {
    title: '{server} has {value} outstanding requests',
    why: 'Requests arrive faster than the server can process them (threshold: {limit}). At globalOutstandingLimit, the server stops reading from its clients.',
    next: 'Find the busiest client in the session list, then check the leader’s disk.',
  },
  latency: {
    title: 'Average latency on {server} is {value}',
    why: 'High latency slows down the clients’ locks and leader elections. The alert threshold is {limit}.',
    next: 'Check for a slow disk, long GC pauses or a busy client.',
  },
  lag: {
    title: '{server} is {value} transactions behind the leader',
    why: 'Clients of this server read stale data. The leader disconnects a follower that lags for longer than syncLimit.',
    next: 'Check the server’s load and its network connection to the leader.',
  },
  probeFailed: {
    title: '{server} appears to be online but does not deliver watch events',
    why: 'A test write through this server produced no watch event, so its clients may be missing changes.',
    next: 'Check that the server still accepts new sessions (see maxClientCnxns). If it does, take a thread dump and check the server’s log.',
  },
  probeSlow: {
    title: '{server} takes {value} to deliver a watch event',
    why: 'Clients of this server are notified of changes late (threshold: {limit}).',
    next: 'Check the server’s latency and the leader’s disk.',
  },
  probeRefused: {
    title: 'The probe cannot write its test znode',
    why: 'Watch event delivery cannot be tested: {reason}.',
    next: 'Set the probe’s path to an existing znode on which this connection has CREATE permission.',
  },
  packet: {
    title: 'A write or response has reached {value} of jute.maxbuffer',
    why: 'If a request or response exceeds jute.maxbuffer, the operation fails and the client is disconnected.',
    next: 'Check that this connection’s jute.maxbuffer setting matches the servers’. Then use Size analysis or zooscope du to find the largest znodes and child lists.',
  },
  packetPeak: {
    title: 'An earlier write or response reached {value} of jute.maxbuffer',
    why: '{server} reports this peak until it restarts, without its time. No such packet was observed during this check.',
    next: 'If you have since removed the large znode or child list, no action is needed. Otherwise, find it with Size analysis or zooscope du.',
  },
  expired: {
    title: 'Frequent session expiry: {value} in 15 minutes',
    why: 'An expired session loses its locks and ephemeral znodes.',
    next: 'Check for clients that crash or pause, and for session timeouts that are too short.',
  },
  descriptors: {
    title: '{server} is using {value} of its file descriptors',
    why: 'A server that runs out of file descriptors cannot accept connections or create transaction log files.',
    next: 'Check for a client that leaks connections, or raise ulimit -n.',
  },
  memory: {
    title: '{server} is using {value} of its heap',
    why: 'A nearly full heap causes long GC pauses, during which sessions can expire.',
    next: 'Check in the GC log whether heap usage stays high after a collection. If so, raise -Xmx, but not so far that the host starts swapping.',
  },
  connections: {
    title: '{server} has {value} connections',
    why: 'If this server fails, all of its clients reconnect to the other servers at the same time. The alert threshold is {limit} connections.',
    next: 'Check for a client that leaks connections, or add observers.',
  },
  watches: {
    title: '{server} has {value} watches',
    why: 'Watches use memory, and clients must register them all again after a leader election. The alert threshold is {limit} watches.',
    next: 'Find the sessions with the most watches.',
  },
  nodes: {
    title: 'The ensemble has {value} znodes',
    why: 'A large number of znodes slows down snapshots, server startup and leader elections. The alert threshold is {limit} znodes.',
    next: 'Use Size analysis or zooscope du to find the largest subtrees.',
  },
  data: {
    title: 'The ensemble stores {value} of data',
    why: 'Every server keeps all data in memory, and a follower must load the data within initLimit. The alert threshold is {limit}.',
    next: 'Use Size analysis or zooscope du to find the largest subtrees.',
  },
  disk: {
    title: 'Transaction logs and snapshots on {server} use {value}',
    why: 'The server stops if its disk fills up. The alert threshold for disk usage is {limit}.',
    next: 'Check that zoo.cfg sets autopurge.purgeInterval, which deletes old snapshots and transaction logs.',
  },
  forbidden: {
    title: 'Znodes under {path} violate a path rule: {paths}',
    why: 'The rule is “{rule}”. Znodes that violate the rule: {value}.',
    next: 'Find the application that writes these znodes. Then correct or delete the znodes, or change the rule.',
  },
  tooFew: {
    title: 'Too few znodes under {path}: found {value}, expected at least {limit}',
    why: 'The path rule “{rule}” is violated.',
    next: 'Check the applications that should register under this path.',
  },
  tooMany: {
    title: 'Too many znodes under {path}: found {value}',
    why: 'The path rule “{rule}” is violated.',
    next: 'Check the application that should consume or delete these znodes.',
  },
  noPath: {
    title: '{path} does not exist',
    why: 'The path rule “{rule}” refers to this znode.',
    next: 'Check the spelling of the path, then check the application that should create the znode.',
  },
  unchecked: {
    title: 'Cannot evaluate a path rule for {path}',
    why: 'The rule “{rule}” cannot be evaluated: {reason}.',
    next: 'Correct the rule, limit it to fewer znodes, or give this connection READ permission on the znodes.',
  },
  uncheckedNoSession: {
    title: 'Cannot evaluate a path rule for {path}',
    why: 'The rule “{rule}” cannot be evaluated: {reason}.',
    next: 'Add all servers to the connection string, and check the credentials.',
  },
  alone: {
    title: 'A single server provides no fault tolerance',
    why: 'ZooKeeper is unavailable while the server restarts, and the data is lost if its disk fails.',
    next: 'For production, run three servers on three separate hosts.',
  },
  evenVoters: {
    title: 'The ensemble has an even number of voting members ({value})',
    why: 'An ensemble of this size tolerates no more failures than an ensemble of {fewer}.',
    next: 'Add a voting member, or change one member to an observer.',
  },
  manyVoters: {
    title: 'The ensemble has too many voting members ({value})',
    why: 'Every write must be acknowledged by more than half of the voting members, so additional members slow down writes.',
    next: 'Keep five voting members, and change the others to observers.',
  },
  sameHost: {
    title: '{value} voting members run on the same host, {host}',
    why: 'If the shared host fails, the ensemble is left with {left} of {all} voting members.',
    next: 'Run each voting member on a separate host.',
  },
  differs: {
    title: '{setting} differs between servers',
    why: 'Clients may see different behaviour depending on the server they connect to. The values are {values}.',
    next: 'Use the same value on all servers. Make sure that all servers are online, then restart them one at a time.',
  },
  knownFaults: {
    title: 'ZooKeeper {release} has known vulnerabilities',
    why: 'Apache’s security advisories for this version: {faults}.',
    next: 'Upgrade to {mended} or later, unless your distribution has backported the fixes.',
  },
  openAcl: {
    title: 'Anyone can modify {paths}',
    why: 'The ACLs grant world:anyone more than READ permission. This affects {value} of the {all} znodes checked (the root and its children).',
    next: 'Set ACLs that grant access only to specific users. To find other world-writable znodes, search for “acl world can write”.',
  },
  quota: {
    title: '{path} is using {value} of its quota',
    why: 'Servers reject writes that exceed a hard limit. Exceeding a soft limit only logs a warning.',
    next: 'Use Size analysis or zooscope du to find the largest subtrees, or raise the quota.',
  },
  clientLimit: {
    title: '{client} is using {value} of {limit} allowed connections to {server}',
    why: 'When a host reaches maxClientCnxns, the server closes its new connections without an error message.',
    next: 'Make the applications on the client host share sessions, or raise maxClientCnxns.',
  },
  flapping: {
    title: 'Sessions expire frequently',
    why: '{server} has expired {value} sessions since it started. An expired session loses its locks and ephemeral znodes.',
    next: 'Check for clients that crash, pause, or exit without closing their session.',
  },
  reconnecting: {
    title: 'Clients of {server} reconnect frequently',
    why: '{value} of the server’s {all} connections are less than a minute old.',
    next: 'New connections are normal if the clients have just started. Otherwise, check for responses that exceed jute.maxbuffer, and for clients that open a new session for each request.',
  },
  noPurge: {
    title: 'Old transaction logs on {server} do not appear to be purged',
    why: 'The server’s files use {value}. Three snapshots and their transaction logs would need far less space. The server stops if its disk fills up.',
    next: 'Check that zoo.cfg sets autopurge.purgeInterval, or that a cleanup job is running.',
  },
  oldSnapshot: {
    title: '{server} has gone {value} without taking a snapshot',
    why: 'A backup that contains only snapshots lacks all changes made since the last snapshot.',
    next: 'Include the transaction logs in your backups, or lower snapCount.',
  },
  sharedLog: {
    title: 'dataLogDir is not separate from dataDir on {server}',
    why: 'Writing a snapshot to the same disk can delay writes to the transaction log.',
    next: 'Set dataLogDir to a directory on a dedicated device. Stop the server before you move the transaction logs to that directory.',
  },
  unlisted: {
    title: 'Only {value} of {all} ensemble members were found',
    why: 'The other members are down or not reachable from here. They are not checked, so their failures may go unnoticed.',
    next: 'Add all servers to the connection string.',
  },
  unlistedBehindBalancer: {
    title: '{balancer} is a load balancer, so not all members are checked',
    why: 'Members found at their own addresses: {value} of {all}. The balancer may skip a member, so its failure may go unnoticed.',
    next: 'Add each member’s own address to the connection string, if it is reachable from here.',
  },
  words: {
    title: 'Some four-letter commands are disabled on {server}',
    why: 'By default, ZooKeeper allows only srvr. Other commands are needed to read fsync time, watches, data size, file descriptors, heap usage, settings and clients.',
    next: 'Add the following line to zoo.cfg, make sure that all servers are online, then restart them one at a time: {setting}',
  },
  test: {
    title: 'Test alert from Zooscope',
    why: 'Real alerts will be delivered in the same way as this test alert.',
    next: 'No action is required.',
  },
};
