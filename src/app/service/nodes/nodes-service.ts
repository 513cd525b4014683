/** Handles the `node.*` calls that write, delete and rename znodes. The sources service handles reads. */

import type { ConnectionsService } from '../connections/connections-service.ts';
import type { HandlersOf } from '../context.ts';
import type { Journal } from '../history/journal.ts';
import type { Kept } from '../history/keep.ts';
import type { Deletions } from './deletions.ts';
import { writeNode } from './read-write.ts';
import { previewRename, renameNode } from './rename.ts';

export function nodeHandlers(
  connections: ConnectionsService,
  deletions: Deletions,
  kept: Kept,
  journal: Journal,
): HandlersOf<'node.write' | 'node.deletePreview' | 'node.delete' | 'node.renamePreview' | 'node.rename'> {
  return {
    'node.write': (params, { signal }) => writeNode(connections.get(params.connectionId), kept, params, signal),
    'node.deletePreview': (params, { signal }) => deletions.preview(params, signal),
    'node.delete': (params, { signal }) => deletions.run(params, signal),
    'node.renamePreview': (params, { signal }) => previewRename(connections.get(params.connectionId), params, signal),
    'node.rename': (params, { signal }) =>
      renameNode(connections.get(params.connectionId), journal, params, signal, kept.tools),
  };
}
