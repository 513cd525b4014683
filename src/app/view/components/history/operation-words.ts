/** What an operation of History did, as its row and its detail say it. */

import { visible } from '../../../../core/model/visible-text.ts';
import { nodeName } from '../../../../core/model/zpath.ts';
import { useText } from '../../i18n/use-text.ts';
import type { HistoryOperation } from '../../stores/history.ts';

/** A key of `history.kinds`. */
function kindOf({ kind, below, renamedTo }: HistoryOperation): HistoryOperation['kind'] | 'deleteBelow' | 'rename' {
  if (renamedTo !== undefined) return 'rename';
  return kind === 'delete' && below === true ? 'deleteBelow' : kind;
}

/** A job has the name that it has among the jobs. */
export function nameOf(operation: HistoryOperation): string {
  const { t, any } = useText();
  return (
    (operation.job === undefined ? undefined : any(`jobs.kinds.${operation.job}`)) ??
    t(`history.kinds.${kindOf(operation)}`)
  );
}

export const placeOf = ({ path, renamedTo }: HistoryOperation): string =>
  `${visible(path)}${renamedTo === undefined ? '' : ` → ${visible(nodeName(renamedTo))}`}`;
