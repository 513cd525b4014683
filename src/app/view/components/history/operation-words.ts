/** Formats the name and path of a history operation for its list row and its detail view. */

import { visible } from '../../../../core/model/visible-text.ts';
import { nodeName } from '../../../../core/model/zpath.ts';
import { useText } from '../../i18n/use-text.ts';
import type { HistoryOperation } from '../../stores/history.ts';

/** Returns the operation's translation key under `history.kinds`. */
function kindOf({ kind, below, renamedTo }: HistoryOperation): HistoryOperation['kind'] | 'deleteBelow' | 'rename' {
  if (renamedTo !== undefined) return 'rename';
  return kind === 'delete' && below === true ? 'deleteBelow' : kind;
}

/** Returns the translated name of an operation. An operation made by a job has the same name as in the job list. */
export function nameOf(operation: HistoryOperation): string {
  const { t, any } = useText();
  return (
    (operation.job === undefined ? undefined : any(`jobs.kinds.${operation.job}`)) ??
    t(`history.kinds.${kindOf(operation)}`)
  );
}

export const placeOf = ({ path, renamedTo }: HistoryOperation): string =>
  `${visible(path)}${renamedTo === undefined ? '' : ` → ${visible(nodeName(renamedTo))}`}`;
