/** Formats the name and path of a history operation for its list row and its detail view. */

import { escapeForDisplay } from '#core/model/display-escape.ts';
import { findCommonAncestor, getZnodeName } from '#core/model/znode-path.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { HistoryOperation } from './stores/history.ts';

const MAX_NAMED_SOURCES = 2;

/** Returns the operation's translation key under `history.kinds`. */
function getKindKey({ kind, below, renamedTo }: HistoryOperation): HistoryOperation['kind'] | 'deleteBelow' | 'rename' {
  if (renamedTo !== undefined) return 'rename';
  return kind === 'delete' && below === true ? 'deleteBelow' : kind;
}

/** Returns the translated name of an operation. An operation made by a job has the same name as in the job list. */
export function formatOperationName(operation: HistoryOperation): string {
  const { t, tryTranslate } = useText();
  return (
    (operation.job === undefined ? undefined : tryTranslate(`jobs.kinds.${operation.job}`)) ??
    t(`history.kinds.${getKindKey(operation)}`)
  );
}

/** The `path` of a move is the common ancestor of both sides, so the moved znodes are named instead. */
export function formatOperationPath(operation: HistoryOperation): string {
  const { path, renamedTo } = operation;
  const moved = operation.moved ?? (operation.job === 'move' ? operation.route?.paths : undefined);
  if (renamedTo !== undefined) return `${escapeForDisplay(path)} → ${escapeForDisplay(getZnodeName(renamedTo))}`;
  if (moved === undefined || moved.length === 0) return escapeForDisplay(path);
  const sources = moved.slice(0, MAX_NAMED_SOURCES).map(({ from }) => escapeForDisplay(from));
  if (moved.length > MAX_NAMED_SOURCES) sources.push('…');
  return `${sources.join(', ')} → ${escapeForDisplay(findCommonAncestor(moved.map(({ to }) => to)))}`;
}

/** Explains what undoing `nodes` znodes of an operation does. */
export function formatUndoSummary({ kind }: HistoryOperation, nodes: number, verb: 'undo' | 'redo' = 'undo'): string {
  if (verb === 'redo') return useText().count('history.redoText', nodes);

  const isMixed = kind === 'transfer' || kind === 'undo';
  return useText().count(`history.${kind === 'create' ? 'undoCreated' : isMixed ? 'undoMixed' : 'undoText'}`, nodes);
}
