/** Prepares `delete --where`: its job specification and its confirmation. */

import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import type { LiveSubtreeRef, MatchDeletionSpec } from '#core/transfer/api.ts';
import { getUtcOffsetMinutes } from '#platform/runtime/local-time.ts';
import { promptForZnodeName } from './confirm-delete.ts';
import type { DeletionFilterArguments, EnsembleSubtreeArgument } from './parsed-command.ts';

export async function createMatchDeletionSpec(
  at: LiveSubtreeRef,
  where: DeletionFilterArguments,
  { dataDirectory, archive }: Pick<MatchDeletionSpec, 'archive'> & { readonly dataDirectory: string },
): Promise<MatchDeletionSpec> {
  const { createCustomLensFolder } = await import('../../lenses/node/lens-folder.ts');
  const { createZnodeUsageInspector } = await import('../../lenses/service/znode-usage.ts');
  return {
    kind: 'deleteMatches',
    at,
    ...where,
    zoneMinutes: getUtcOffsetMinutes(),
    baseline: null,
    archive,
    createUsageInspector: (endpoint) => createZnodeUsageInspector(endpoint, createCustomLensFolder(dataDirectory)),
  };
}

/**
 * Asks the user to confirm a filtered deletion by typing the name of its root.
 *
 * @param count The number of znodes that the preview would delete, or null for a resumed job.
 */
export function confirmFilteredDeletion(
  terminal: Terminal,
  { connect, path }: EnsembleSubtreeArgument,
  count: number | null,
): Promise<void> {
  const znodes = count === null ? 'the remaining matches' : formatNodeCount(count);
  return promptForZnodeName(terminal, path, `This deletes ${znodes} below ${escapeForDisplay(path)} on ${connect}.`);
}
