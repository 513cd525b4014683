/** What an operation of History did, as its row and its detail say it. */

import { visible } from '../../../model/visible-text.ts';
import { nodeName } from '../../../model/zpath.ts';
import type { HistoryOperation } from '../../stores/history.ts';

/** A key of `history.kinds`. */
export function kindOf({ kind, below, renamedTo }: HistoryOperation): HistoryOperation['kind'] | 'deleteBelow' | 'rename' {
  if (renamedTo !== undefined) return 'rename';
  return kind === 'delete' && below === true ? 'deleteBelow' : kind;
}

export const placeOf = ({ path, renamedTo }: HistoryOperation): string => `${visible(path)}${renamedTo === undefined ? '' : ` → ${visible(nodeName(renamedTo))}`}`;
