/** Lists everything that a viewer may call and receive. A call or an event that is not listed here is denied. */

import { serviceMessages } from '#core/messages/service.ts';
import { maskDigestHashes } from '#core/model/acl-comparison.ts';
import { hasMaskedDigest } from '#core/model/acl.ts';
import { UsageError } from '#core/model/errors.ts';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import type { ConnectionProfile, ConnectionState } from '#app/connections/contract/connections.ts';
import type { ViewerAccess } from '#app/backend/service/viewer-services.ts';
// No other Node code imports this contract, which adds its call to the call types.
import type {} from '#features/overview/contract.ts';

const SEARCH_NODES_PER_SECOND = 2_000;
/** With the limit on their number, this bounds the memory that the viewers' own watches take in a server. */
export const MAX_VIEWER_WATCH_PATH_BYTES = 2_000;

const hideLogin = (profile: ConnectionProfile): ConnectionProfile => ({
  ...profile,
  auth: [],
  keptSecrets: [],
  access: createPlainTcpAccessSettings(),
});
const hideAccess = ({ target: _target, identities: _identities, ...state }: ConnectionState): ConnectionState => state;

const openSession = <Params>(params: Params, run: (params: Params) => Promise<ConnectionState>) =>
  run(params).then(hideAccess, (error: unknown) => {
    const isMissing = error instanceof UsageError && error.code === 'SecretsMissing';
    throw isMissing ? new UsageError('ViewOnly', serviceMessages.viewerLacksPassword()) : error;
  });

const calls: ViewerAccess['calls'] = {
  'app.info': true,
  // These are the defaults, with the owner's stored language and theme.
  'settings.get': true,
  'window.setClosedConnections': true,
  'profiles.list': async (params, run) => (await run(params)).map(hideLogin),
  'connections.list': async (params, run) => (await run(params)).map(hideAccess),
  'connections.open': openSession,
  // The owner cannot reach the viewers' session, so only they can replace one that has failed.
  'connections.reopen': openSession,
  'connections.close': true,
  'tree.children': true,
  'tree.stats': true,
  'node.read': true,
  'node.stat': true,
  'node.summaries': true,
  async 'acl.read'(params, run) {
    const value = await run(params);
    const acl = [...maskDigestHashes(value.acl)];
    return { ...value, acl, masked: hasMaskedDigest(acl), identities: null };
  },
  'subscriptions.readAhead': true,
  'subscriptions.end': true,
  // The viewers' backend stores nothing, so this returns no favourites.
  'unread.load': true,
  'unread.readStats': true,
  async 'watches.add'(params, run) {
    if (Buffer.byteLength(params.path) <= MAX_VIEWER_WATCH_PATH_BYTES) return run(params);
    throw new UsageError('ViewOnly', serviceMessages.viewerWatchPathTooLong({ max: MAX_VIEWER_WATCH_PATH_BYTES }));
  },
  'watches.remove': true,
  'watches.list': true,
  'feed.history': true,
  // A refresh would repeat the commands that the servers have refused.
  'cluster.status': ({ connectionId }, run) => run({ connectionId }),
  'cluster.watch': true,
  'search.run': (params, run) => run({ ...params, nodesPerSecondMax: SEARCH_NODES_PER_SECOND }),
  'search.listChanges': (params, run) => run({ ...params, nodesPerSecondMax: SEARCH_NODES_PER_SECOND }),
  'overview.detectUsages': true,
  'lenses.find': async (params, run) => ({ ...(await run(params)), own: { folder: '', names: [], problems: [] } }),
  'lenses.read': (params, run) => run({ ...params, all: false }),
  'lenses.readSample': true,
  'lenses.readRevisions': true,
  'lenses.listSecretPatterns': true,
  'lenses.explain': true,
};

const events: ViewerAccess['events'] = {
  'profiles.changed': (profiles) => profiles.map(hideLogin),
  'connections.changed': hideAccess,
  'connections.closed': true,
  'settings.changed': true,
  'subscriptions.polling': true,
  'subscriptions.outdated': true,
  'subscriptions.values': true,
  'subscriptions.invalidated': true,
  'watches.changed': true,
  'feed.entries': true,
  'cluster.changed': true,
  'search.progress': true,
  'lenses.progress': true,
};

export const VIEWER_ACCESS: ViewerAccess = { features: ['search', 'lenses', 'overview'], calls, events };
