/** The handlers of `bulkEdit.*`, which read the selected znodes and write their new ACL. */

import { MAX_BULK_EDIT_BYTES, type BulkEditNode } from '../contract.ts';
import { isKeeperError } from '#core/model/errors.ts';
import { mapReads } from '#core/client/map-reads.ts';
import { getSessionIdentities, type SessionIdentityLookupDeps } from '#app/connections/service/identities.ts';
import type { ConnectionsService } from '#app/connections/service/connections-service.ts';
import type { CommandHandlersFor } from '#app/shared/service/context.ts';
import type { NodeSourceRegistry } from '#app/sources/service/source-registry.ts';
import type { ChangeWriter } from '#app/writes/service/change-writer.ts';
import { writeAcls } from './bulk-writes.ts';

export interface BulkEditDeps {
  readonly connections: ConnectionsService;
  readonly sources: NodeSourceRegistry;
  readonly writer: ChangeWriter;
  readonly identityDeps: SessionIdentityLookupDeps;
}

export const createBulkEditHandlers = ({
  connections,
  sources,
  writer,
  identityDeps,
}: BulkEditDeps): CommandHandlersFor<'bulkEdit.read' | 'bulkEdit.writeAcl'> => ({
  async 'bulkEdit.read'({ connectionId, paths, part }, { signal }) {
    const source = sources.getBulk(connectionId);
    let bytes = 0;
    let identities: string[] | null = null;
    const read = async (path: string): Promise<BulkEditNode> => {
      if (part === 'acl') {
        const value = await source.acl(path, signal);
        identities = value.identities;
        return { kind: part, path, stat: value.stat, acl: value.acl };
      }
      if (bytes > MAX_BULK_EDIT_BYTES) return { kind: 'beyond', path };
      // The size comes first, so that no value is read beyond the limit, and the scheduler can send many reads at once.
      const known = (await source.stat(path, signal))?.stat;
      if (known === undefined) return { kind: 'gone', path };
      const size = known.dataLength;
      if ((bytes += size) > MAX_BULK_EDIT_BYTES) return { kind: 'beyond', path };
      const { stat, data } = await source.read(path, signal, false, known);
      const growth = stat.dataLength - size;
      bytes += growth;
      return growth > 0 && bytes > MAX_BULK_EDIT_BYTES ? { kind: 'beyond', path } : { kind: part, path, stat, data };
    };
    const nodes = await mapReads(paths, { scheduler: source.scheduler, signal }, (path) =>
      read(path).catch((error: unknown): BulkEditNode => {
        if (!isKeeperError(error, 'NoNode', 'NoAuth')) throw error;
        return { kind: error.code === 'NoNode' ? 'gone' : 'denied', path };
      }),
    );
    return { nodes, identities };
  },
  async 'bulkEdit.writeAcl'(params, { signal }) {
    const connection = connections.get(params.connectionId);
    const identities = await getSessionIdentities(identityDeps, connection);
    return writeAcls(writer, connection, params, { signal, identities });
  },
});
