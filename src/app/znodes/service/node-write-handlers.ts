/** Handles the `node.*` calls that write, delete, rename, copy and move znodes. The sources service handles reads. */

import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { DeletionService } from './deletion-service.ts';
import { toSaveOptions, writeNodeValue } from './read-write.ts';
import { previewRename, renameNode } from './rename.ts';
import { transferIfSmall, type SmallTransferDeps } from './small-transfer.ts';
import { writeValues } from './write-values.ts';

export function createNodeWriteHandlers(
  connections: ConnectionsService,
  deletions: DeletionService,
  deps: SmallTransferDeps & { readonly emit: ServiceEventEmitFn },
): CommandHandlersFor<
  | 'node.write'
  | 'node.writeValues'
  | 'node.deletePreview'
  | 'node.delete'
  | 'node.renamePreview'
  | 'node.rename'
  | 'node.transfer'
> {
  const { writer, emit } = deps;
  return {
    'node.write': (params, { signal }) =>
      writeNodeValue(connections.get(params.connectionId), writer, params, toSaveOptions(emit, params, signal)),
    'node.writeValues': (params, { signal }) =>
      writeValues(writer, connections.get(params.connectionId), params.changes, toSaveOptions(emit, params, signal)),
    'node.deletePreview': (params, { signal }) => deletions.preview(params, signal),
    'node.delete': (params, { signal }) => deletions.run(params, signal),
    'node.renamePreview': (params, { signal }) =>
      previewRename(deps, connections.get(params.connectionId), params, signal),
    'node.rename': (params, { signal }) => renameNode(deps, connections.get(params.connectionId), params, signal),
    'node.transfer': (params, { signal }) =>
      transferIfSmall(deps, connections.get(params.connectionId), params, signal),
  };
}
