/** Presents a live ensemble as a source of znodes, using the session of an open connection. */

import type { Clock } from '../../../core/base/clock.ts';
import { readAcl } from '../acl/acl-service.ts';
import { identitiesOf, type IdentityParts } from '../acl/identities.ts';
import type { OpenConnection } from '../connections/open-connection.ts';
import { readNewest, readNode, readStat } from '../nodes/read-write.ts';
import { refreshRememberedAcl } from '../nodes/remember-acl.ts';
import { listChildren } from '../tree/children.ts';
import { readRowStats } from '../tree/row-stats.ts';
import type { Source } from './source.ts';

export interface LiveParts extends IdentityParts {
  readonly ports: { readonly clock: Clock };
}

export function liveSource(parts: LiveParts, connection: OpenConnection): Source {
  const nowMs = (): number => parts.ports.clock.monotonicMs();
  return {
    getTraits: () => connection.client.capabilities,
    children: (path, wish, signal) => listChildren(connection, path, wish, nowMs(), signal),
    rows: (paths, signal) => readRowStats(connection, () => identitiesOf(parts, connection), paths, nowMs(), signal),
    async read(path, watch, signal, newest) {
      const value = await (newest === true ? readNewest : readNode)(connection, path, watch, signal);
      // A watched znode is open in a tab. Remember its ACL, because the tab offers to recreate the znode if it is
      // deleted.
      if (watch) refreshRememberedAcl(connection, path, value.stat);
      return value;
    },
    stat: (path, signal) => readStat(connection, path, signal),
    acl: (path, signal) => readAcl(parts, connection, path, signal),
    side: (path) => ({ kind: 'live', connectionId: connection.id, path }),
  };
}
