/** The texts of the report that do not belong to one cause. */

import { defineMessages, type MessageText } from '#core/base/keyed-message.ts';

export const detailMessages = defineMessages('logAnalysisDetail', {
  title: '{cause} on {servers}',
  server: 'server {id}',
  errorsTitle: 'Errors with an unknown cause',
  errors: 'These logs have errors or warnings that healthy servers and clients do not log, and no rule explains them.',
  fipsMode: 'FIPS mode, which newer releases enable by default, refuses DIGEST-MD5 before any password is checked.',
  restartLoop: 'The server was started {count} times in quick succession.',
  boundAddress: 'It tried to listen on {address}.',
  borrowedMyid: '{server} ran with myid {id}, which belongs to {owner}.',
  sharedMyid: 'Two servers use the same myid, and these logs do not show which of them has the wrong file.',
  sentences: '{first} {second}',
  longestStall: 'The longest stall lasted {seconds} s.',
  silence: 'The other side noticed the lost connection {seconds} s before {server}, which logged no event in between.',
  silentLeader:
    'The leader, {server}, logged nothing for about {seconds} s. Its overdue replies to session revalidations arrived just as its log resumed.',
  silentFollower:
    'The follower {server} logged nothing for about {seconds} s, and then handled several waiting connections of a client whose session had expired meanwhile.',
  recovered: 'The server was restarted later, and was in service when its log ended.',
  bothSidesTimedOut: 'Both sides of a connection timed out at about the same time.',
  lateExpiry: 'A client timed out on time, but the server expired its session much later than it was due.',
  timelyExpiry: 'A client and its server both timed out on time, so both were running.',
  droppedAgain:
    'The server closed the connection right after the client reconnected, as it does for a request that exceeds jute.maxbuffer or that it does not support.',
  clientSilence:
    'The client noticed the silence only after {seconds} s, but a running client notices it after two thirds of the session timeout.',
});

/** Makes a generated name such as `server 3` translatable. A name that comes from a file stays as it is. */
export function toLaneText(name: string): MessageText {
  const id = /^server (\d+)$/.exec(name)?.[1];
  return id === undefined ? name : detailMessages.server({ id });
}

export const impactMessages = defineMessages('logAnalysisImpact', {
  'data-lost': 'data lost',
  'quorum-lost': 'no quorum',
  'leader-changed': 'new leader election',
  'server-failed': 'server failed',
  'server-disconnected': 'server out of the quorum',
  'sessions-expired': 'session expired',
  'clients-rejected': 'clients rejected',
  'clients-disconnected': 'clients disconnected',
  unknown: 'impact unknown',
});

export const observationMessages = defineMessages('logAnalysisObservation', {
  'slow-fsync': 'An fsync was slow, but these logs show no effect of it.',
  pause: 'A process paused, but these logs show no effect of it.',
  'server-stopped':
    'A server closed its election connection, as it does when it stops. The logs cannot tell a planned stop from a crash.',
  'server-unreachable': 'A server could not be reached, which is normal while it is stopped or starting.',
  'session-expired': 'A session expired, which is normal when a client exits without closing it.',
  'file-skipped': 'A server skipped an incomplete transaction or an unreadable snapshot while loading its data.',
  'client-ahead': 'A lagging server briefly refused a client.',
  'foreign-protocol':
    'Something connected with another protocol, such as an HTTP probe or a port scanner. This is not about jute.maxbuffer.',
  'bad-certificate': 'A TLS handshake failed because of a certificate.',
  'admin-port-in-use': 'The AdminServer did not start, because its port is in use. The server runs without it.',
  'membership-changed': 'The member list was reconfigured.',
});

export const limitationMessages = defineMessages('logAnalysisLimitation', {
  endsWithoutLeader: 'These logs end without a leader, so they do not show whether the quorum returned: {lanes}.',
  onlyWarnings: 'These logs have no INFO lines, so they do not show whether the servers had a leader: {lanes}.',
  noTraces:
    'These logs have no stack traces. If a filter removed them, some failures look like a normal restart: {lanes}.',
  noServerLog: "No server log was found. A client's log rarely shows why a server failed.",
  missingServers: 'No log was found for these myids: {ids}.',
  noTimestamps: 'These logs have no timestamps, so durations and their order among other logs are unknown: {lanes}.',
  unalignedClocks: 'These logs share no election or session with another, so their clocks were not compared: {lanes}.',
  sampled:
    'Some messages were so frequent that only a sample was examined. Analyse a shorter period for a complete timeline.',
});
