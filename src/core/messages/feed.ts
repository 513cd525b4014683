/** The details of session events and writes in the list of watch events. */

import { defineMessages } from '../base/keyed-message.ts';

export const feedMessages = defineMessages('feed', {
  outage: 'disconnected for {ms} ms',
  newSession: 'new session; the watches of the previous session were lost',
  ensembleUnproven: 'the new session may be on another ensemble, so any write period has ended',
  secretMissing: 'connected without the credentials {entry} because their password is missing',
  dataWritten: 'version {version}, {bytes} {bytes|byte|bytes}',
  aclWritten: 'aversion {version}',
  missingParent: 'missing parent',
  deleted: '{deleted} {deleted|znode|znodes} deleted, {skipped} skipped',
  persistent: 'persistent',
  ephemeral: 'ephemeral',
  persistentSequential: 'persistent sequential',
  ephemeralSequential: 'ephemeral sequential',
  container: 'container',
  ttl: 'TTL',
  ttlSequential: 'TTL sequential',
});
