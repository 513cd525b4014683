/** Handles the calls that list the points of all sources, and that add and forget a file. */

import { resolveEnteredPath } from '../../shared/service/entered-path.ts';
import type { CommandHandlersFor } from '../../shared/service/context.ts';
import type { pointCommands } from '../contract/points.ts';
import { HISTORY_SOURCES } from '../contract/timeline.ts';
import { createQueryRunner, type HistoryDeps } from './history-source.ts';

export function createPointHandlers(deps: HistoryDeps): CommandHandlersFor<keyof typeof pointCommands> {
  const { historySources, knownFiles, ports } = deps;
  const run = createQueryRunner(deps);

  return {
    'history.listPoints': (request, call) =>
      run(request, call.signal, async (query) => {
        const lists = await Promise.all(
          (request.sources ?? HISTORY_SOURCES).map(async (name) => historySources.get(name)?.listPoints?.(query)),
        );
        const points = lists.flatMap((list) => list?.points ?? []).sort((a, b) => a.atMs - b.atMs);
        return { points, notes: lists.flatMap((list) => list?.notes ?? []) };
      }),
    'history.addSource': (request, call) =>
      run(request, call.signal, async (query) => {
        const file = resolveEnteredPath(ports.transfer.files, request.file);
        // The source of exports comes last, because it takes any other folder for an export.
        for (const name of ['backups', 'logs', 'exports'] as const) {
          const added = await historySources
            .get(name)
            ?.addFile?.(query, { file, isConfirmed: request.isConfirmed === true });
          if (added != null) return added;
        }
        return { outcome: 'absent', file } as const;
      }),
    'history.forgetSource': ({ file }) => knownFiles.forget(file).then(() => null),
  };
}
