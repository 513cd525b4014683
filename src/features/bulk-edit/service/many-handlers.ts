/** The handlers of `bulkEdit.*`, which read the selected znodes and write their new values or ACL. */

import { MANY_BYTES_MAX, type OneOfMany } from '../contract.ts';
import { isAnswer } from '../../../core/model/errors.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import type { IdentityParts } from '../../../app/service/acl/identities.ts';
import type { ConnectionsService } from '../../../app/service/connections/connections-service.ts';
import type { HandlersOf } from '../../../app/service/context.ts';
import type { Journal } from '../../../app/service/history/journal.ts';
import type { Ports } from '../../../app/service/ports.ts';
import type { Sources } from '../../../app/service/sources/sources.ts';
import { writeAcls } from './write-acls.ts';
import { writeValues } from './write-values.ts';

const AT_ONCE_MAX = 16;

export interface ManyParts {
  readonly ports: Pick<Ports, 'transfer' | 'clock'>;
  readonly connections: ConnectionsService;
  readonly sources: Sources;
  readonly journal: Journal;
  readonly identityParts: IdentityParts;
}

export const manyHandlers = ({
  ports,
  connections,
  sources,
  journal,
  identityParts,
}: ManyParts): HandlersOf<'bulkEdit.read' | 'bulkEdit.writeValues' | 'bulkEdit.writeAcl'> => ({
  async 'bulkEdit.read'({ connectionId, paths, part }, { signal }) {
    const source = sources.get(connectionId);
    let bytes = 0;
    let identities: string[] | null = null;
    const read = async (path: string): Promise<OneOfMany> => {
      if (part === 'acl') {
        const value = await source.acl(path, signal);
        identities = value.identities;
        return { kind: part, path, stat: value.stat, acl: value.acl };
      }
      const value = bytes > MANY_BYTES_MAX ? null : await source.read(path, false, signal);
      bytes += value?.data?.length ?? 0;
      return value === null || bytes > MANY_BYTES_MAX
        ? { kind: 'beyond', path }
        : { kind: part, path, stat: value.stat, data: value.data };
    };
    const nodes = await mapPooled(paths, AT_ONCE_MAX, signal, (path) =>
      read(path).catch((error: unknown): OneOfMany => {
        if (!isAnswer(error, 'NoNode', 'NoAuth')) throw error;
        return { kind: error.code === 'NoNode' ? 'gone' : 'denied', path };
      }),
    );
    return { nodes, identities };
  },
  'bulkEdit.writeValues': ({ connectionId, changes }, { signal }) =>
    writeValues(
      { connection: connections.get(connectionId), journal, tools: ports.transfer.tools, clock: ports.clock },
      changes,
      signal,
    ),
  'bulkEdit.writeAcl': (params, { signal }) =>
    writeAcls(connections.get(params.connectionId), journal, params, signal, {
      identityParts,
      tools: ports.transfer.tools,
      clock: ports.clock,
    }),
});
