/** The messages of clients: Apache's Java and C clients, Curator, kazoo, go-zookeeper, and those of some products. */

import type { MessagePattern } from './message-pattern.ts';

const ESTABLISHED = /session ?id ?= ?0x(?<session>[0-9a-f]+), negotiated timeout ?= ?(?<value>\d+)/i;
const CONNECT_FAILURE =
  /^(?:[^]*?Session 0x(?<session>[0-9a-f]+) for se)?[^]*(?:Connection refused|No route to host|Network is unreachable|ConnectException)/;
/** Servers throw the same exceptions internally. */
const CLIENT_ERROR = /^(?![^]*(?:zookeeper\.server\.|Got user-level))[^]*KeeperErrorCode/;

export const CLIENT_PATTERNS = [
  ['ession establishment complete on server', 'client-connected', ESTABLISHED],
  ['State change: ', 'client-connected', /State change: (?:RE)?CONNECTED/],
  ['Zookeeper connection established', 'client-connected'],

  ['have not heard from server in', 'client-refused', /for session ?id 0x0\b/],
  [
    'have not heard from server in',
    'client-timeout',
    /server in (?<value>\d+) ?ms(?: for session ?id 0x(?<session>[0-9a-f]+))?/,
  ],
  ['outstanding heartbeat ping not received', 'client-timeout'],
  ['timed out (exceeded timeout by', 'client-stalled', /timeout by (?<value>\d{4,})ms/],
  ['timed out (exceeded timeout by', 'client-timeout'],
  ['Exceeded deadline by', 'client-stalled', /deadline by (?<value>\d{4,})ms/],

  ['Unable to reconnect to ZooKeeper service', 'client-expired', /session 0x(?<session>[0-9a-f]+)/],
  [' has expired.', 'client-expired', /sessionId=0x(?<session>[0-9a-f]+)/],
  ['Session has expired', 'client-expired'],
  ['Session expired event received', 'client-expired'],
  ['ZooKeeper session has been expired', 'client-expired'],
  ['ZooKeeper session has expired', 'client-expired'],
  ['ZooKeeperClient] Session expired', 'client-expired'],
  ['ZooKeeperClient Kafka server] Session expired', 'client-expired'],
  ['KeeperState:Expired', 'client-expired'],
  ['zk: session has been expired', 'client-expired'],
  ['Our previous ZooKeeper session was expired', 'client-expired'],
  ['zookeeper state changed', 'client-expired', /changed \( ?Expired/],
  ['Coordination::Exception: Session expired', 'client-expired'],
  ['All connection tries failed while connecting to ZooKeeper', 'client-gave-up'],
  ['Session timeout has elapsed while SUSPENDED', 'client-gave-up'],
  ['Timed out waiting for connection while in state', 'client-gave-up'],
  ['Unable to connect to zookeeper server', 'client-gave-up'],
  ['Connection timed out for connection string', 'client-gave-up'],
  ['Failed connecting to Zookeeper', 'client-gave-up'],
  ['zookeeper not connected', 'client-gave-up'],
  ['zk: could not connect to a server', 'client-gave-up'],

  ['Unable to read additional data from server', 'ignored', /closing send thread/],
  ['Unable to read additional data from server', 'client-closed', /sessionid 0x(?<session>[0-9a-f]+)/],
  ['failed while receiving a server response', 'client-closed'],
  ['State change: ', 'client-closed', /State change: SUSPENDED/],
  ['Connection dropped: socket connection', 'client-refused', /refused/],
  ['Connection dropped: socket connection', 'client-closed'],
  // kazoo logs no session ID, but it logs this line only if it had a session.
  ['Transition to CONNECTING', 'client-suspended'],
  ['server refused to accept the client', 'client-refused'],
  ['Socket error occurred', 'client-refused'],
  ['losing socket connection', 'ignored', /not heard from|has expired|additional data|closing send thread/],
  ['losing socket connection', 'client-unresolved', /UnknownHost|UnresolvedAddress|not resolvable/],
  ['losing socket connection', 'client-refused', CONNECT_FAILURE],
  ['losing socket connection', 'client-closed', /Session 0x(?<session>[0-9a-f]+) for se/],
  // A stack trace is often pasted without its message.
  ['ClientCnxnSocketNIO.doTransport', 'client-refused', CONNECT_FAILURE],
  ['KeeperErrorCode = ConnectionLoss', 'client-call-failed', CLIENT_ERROR],
  ['KeeperErrorCode = Session expired for /', 'client-call-failed', CLIENT_ERROR],
  ['KeeperException$SessionExpiredException', 'client-call-failed', CLIENT_ERROR],
  ['Unable to resolve address', 'client-unresolved'],
  ['Unable to canonicalize address', 'client-unresolved'],
  ['Cannot resolve ', 'client-unresolved', /Cannot resolve \S+: \[Errno/],
  ['getaddrinfo: ', 'client-unresolved'],

  ['Packet len', 'reply-too-large', /Packet len ?(?<value>-?\d+) is out of range/],
  ['KeeperException$NoAuthException', 'acl-denied', CLIENT_ERROR],
  ['KeeperException$UnimplementedException', 'unsupported-request', CLIENT_ERROR],
  ['SASL authentication with Zookeeper Quorum member failed', 'client-sasl-failed'],
  ['SASL authentication failed using login context', 'client-sasl-failed'],
  ['AUTH_FAILED closing', 'client-sasl-failed'],
  ['Client will not use DIGEST-MD5', 'client-sasl-fips'],
] as const satisfies readonly MessagePattern[];

export const CLIENT_NOISE: readonly string[] = [
  'Opening socket connection to server',
  'Socket connection established',
  'Initiating client connection',
  'EventThread shut down',
  'SASL config status',
  'Client environment:',
];
