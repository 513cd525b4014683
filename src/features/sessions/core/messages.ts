/** The errors of expiring and disconnecting a session of a local ensemble. */

import { defineMessages } from '#core/base/keyed-message.ts';

export const sessionErrors = defineMessages('sessions', {
  noServer: 'no server of the local ensemble responds. Start or resume its servers',
  notRecorded: 'this connection is no longer to a local ensemble on the embedded engine. Open Sessions again',
  noFailover: 'this ensemble has recorded no failover. Kill, stop or pause one of its servers first',
  unknownSession: 'session {session} does not exist in this ensemble. List the sessions again',
  sessionEnded: 'session {session} has already ended',
  notConnected: 'session {session} is not connected to any running server. Try again after its client has reconnected',
  noQuorum: 'cannot expire session {session}, because the ensemble has no quorum. Start or resume its servers',
  expiryUnconfirmed:
    'not all servers have confirmed the expiry of session {session} within {seconds} s. It may still take effect. Check that the servers are running',
});
