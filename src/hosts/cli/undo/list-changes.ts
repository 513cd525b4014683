/** Prints the history for `zooscope undo` without an ID. */

import { getUndoId, type HistoryOperation } from '#app/history/contract/history.ts';
import {
  describeOutcome,
  formatChangeState,
  getChangeState,
  groupChanges,
  type HistoryChange,
} from '#app/history/core/changes.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import type { CliRunContext } from '#app/shared/cli/run-context.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';
import { formatCount } from '#core/base/units.ts';
import { escapeControlCharacters, escapeForDisplay } from '#core/model/display-escape.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';
import { formatLocalDateTime } from '#platform/runtime/local-time.ts';

const MAX_LISTED = 20;

/** A move is listed under its target, which is its last side. */
function describeChange(sides: HistoryChange) {
  const [first] = sides;
  const { atMs, origin = 'window', archive } = first;
  const last = sides.at(-1) ?? first;
  const { ensemble } = last;
  // A move with a partial archive has no side for its target.
  const path = (archive?.isPartial === true ? first.route?.paths[0]?.to : undefined) ?? last.path;
  return {
    id: getUndoId(first),
    atMs,
    kind: getCommandName(first),
    state: getChangeState(sides),
    ensemble,
    path,
    origin,
    archive: archive?.file,
    isPartial: archive?.isPartial,
    ...describeOutcome(sides),
  };
}

function getCommandName({ kind, job, origin, archive, renamedTo }: HistoryOperation): string {
  if (renamedTo !== undefined) return 'rename';
  if (kind === 'setData') return 'set';
  // Scripts know the other jobs of `zooscope sh` as `transfer`.
  const isNamedByJob = job === 'move' || origin === undefined || archive !== undefined;
  return isNamedByJob ? (job ?? kind) : kind;
}

export function printChangesAsJson(operations: readonly HistoryOperation[], { deps }: CliRunContext): void {
  for (const sides of groupChanges(operations).values()) deps.stdout(toJsonOutputLine(describeChange(sides)));
}

export function printChanges(operations: readonly HistoryOperation[], { deps }: CliRunContext): void {
  const changes = [...groupChanges(operations).values()];
  const rows = changes
    .slice(0, MAX_LISTED)
    .map((sides) => ({ ...describeChange(sides), state: formatChangeState(sides) }))
    .map(({ id, atMs, kind, state, origin, ensemble, path, isPartial }) => [
      id,
      formatLocalDateTime(atMs),
      kind,
      isPartial ? `${state} (partial archive)` : state,
      escapeControlCharacters(ensemble),
      escapeForDisplay(maskZnodeNames(path)),
      origin,
    ]);
  if (rows.length === 0) deps.stderr('zooscope: the history has no changes\n');
  else deps.stdout(formatTextTable(['ID', 'TIME', 'COMMAND', 'STATE', 'ENSEMBLE', 'PATH', 'ORIGIN'], rows));
  if (changes.length > rows.length)
    deps.stderr(`and ${formatCount(changes.length - rows.length)} more (--json lists all)\n`);
}
