/** The client's messages about sessions, authentication and requests. */

import { defineMessages } from '../base/keyed-message.ts';

export const clientMessages = defineMessages('client', {
  lostAfterSend: 'connection lost before the server responded (ConnectionLoss): {cause}',
  lostBeforeSend: 'connection lost before the request was sent (ConnectionLoss): {cause}',
  expired: 'the session has expired (SessionExpired): {cause}',
  authEnded: 'authentication failed (AuthFailed): {cause}',
  clientClosed: 'the client is closed',
  closed: 'closed',
  abandoned: 'disconnected without closing the session',
  closeUnconfirmed: 'the client was closed without confirmation from the server',
  droppedByCaller: 'the connection was closed by a call to reconnect()',
  serversChanged: 'the server list has changed',
  readOnlyPostponed: 'the server is in read-only mode, so the other servers are tried first',
  writableServerFound: 'switching to a server that accepts writes',
  readTimedOut: 'no data received from the server for {ms} ms',
  noServerReachable: 'could not reach any server for {ms} ms',
  handshakeTimedOut: 'no response to the session handshake within {ms} ms',
  authTimedOut: 'no response to the authentication request within {ms} ms',
  sessionUnknown: 'the server no longer recognises the session',
  sessionReplaced: 'the server created a new session instead of resuming the old session',
  serverMayBeBehind: 'the session is still valid, but the server may be behind the last zxid that this client saw',
  sessionRejected: 'the server refused to create a session: {cause}',
  keeperHasNoLeader: 'ClickHouse Keeper refused the session because it has no leader',
  keeperHasNoSasl: 'ClickHouse Keeper does not support SASL authentication',
  credentialsRejected: '{server} rejected the credentials',
  schemeRejected: 'the server rejected the credentials for the scheme {scheme} (AuthFailed)',
  saslFailed: 'SASL authentication as {user} failed: {cause}',
  saslBadCredentials: 'the server rejected the SASL user {user} ({mechanism}). Check the user name and password',
  digestMd5Unavailable:
    'the server does not accept DIGEST-MD5 authentication. Either its jaas.conf has no Server section, or it runs in FIPS mode, which is the default in newer releases. The password was not checked. To turn off FIPS mode, start the servers with -Dzookeeper.fips-mode=false',
  md5Disabled: 'DIGEST-MD5 authentication requires MD5, which is disabled on this machine (FIPS mode)',
  invalidResponse: '{server} sent an invalid ZooKeeper response: {cause}',
  notZooKeeper: '{server} did not respond with the ZooKeeper protocol ({cause})',
  expectsTls: 'the port seems to require TLS',
  responseTooLarge: 'the response to {command} exceeds the limit of {max} bytes',
  noAdminServer: '{server} is not an AdminServer, or it rejected the command {command}',
  notFourLetters: "'{command}' is not a four-letter command",
  queueFull: 'the request queue is full ({n} {n|request|requests}). Retry later',
  viewerBudgetSpent:
    'the viewers of this connection have used their shared read budget. It refills within four minutes. A large search must be limited to a smaller subtree',
  viewerWideParent: '{path} has {count} children, which is too many to list with a view-only link',
  viewerWaiting:
    'the connection to {server} was lost during a large read, so the largest reads wait until the ensemble can spare a server again. If that server stays away, ask the person who runs Zooscope to resume large reads',
  viewerHeldList:
    '{path} is not listed again until it has half as many children, because {server} was lost while it listed that znode. To list it sooner, ask the person who runs Zooscope to resume large reads',
  viewerHeldValue:
    '{path} is not read again for {minutes} minutes, because the connection was lost repeatedly while it was read',
  viewerLostAgain: 'the connection to {server} was lost repeatedly during large reads. The pause ends by itself',
  overBudget: 'reading up to {size} would exceed the budget for automatic reads',
  wideParentSkipped: '{path} has {count} children, and is listed only on request',
  hugeList:
    'Listing {count} children (about {size}) in {seconds} s: {path}. The server will build the whole list in memory unless you cancel',
  hugeListSent: 'Listing {count} children (about {size}): {path}. The request can no longer be cancelled',
  hugeListDeclined: 'you cancelled the request for the {count} children of {path}',
  waitingForSpareServer:
    'the connection to {server} was lost during a large read, which may have exhausted its heap. To protect the quorum, the largest reads wait until the ensemble can spare a server again. A job waits for up to ten minutes',
  waitingForAddress:
    'the connection to {server} was lost during a large read, which may have exhausted a heap. The largest reads wait for at least a minute, in case a server behind that address is restarting. A job waits for up to ten minutes',
  noSpareServer:
    '{server} was lost while it read {path}, and after {minutes} minutes the ensemble still cannot spare another server. Check its log and its heap, because the same read could take the quorum. "zooscope export --exclude" can skip that znode. The read is sent again after "Resume large reads" in the window, or after a restart of Zooscope',
  heldList:
    '{path} was not listed again, because {server} was lost while it listed that znode, and the next server could run out of memory too. Check the heaps of the servers. "zooscope export --exclude" can skip that znode. The request is sent again after "Resume large reads" in the window, or after a restart of Zooscope',
  heldValue:
    '{path} is not read again for {minutes} minutes, because the connection was lost repeatedly while it was read. Check the heaps of the servers. "zooscope export --exclude" can skip that znode',
  largeReadsPaused: 'large reads are paused for {minutes} minutes: {cause}',
  requestTooLarge: 'the request size of {bytes} bytes exceeds the limit of {max} bytes (jute.maxbuffer)',
  ttlOutOfRange: 'the TTL must be between 1 and {max} ms',
  multiFailed: 'operation {index} of {count} failed: {cause}',
  cancelled: 'cancelled',
  cancelledAfterSend: 'cancelled after the request was sent',
});
