/** Decides which sub-tab the znode editor shows first, and lets other code request a sub-tab. */

import { shallowRef } from 'vue';
import type { Stat } from '#core/model/stat.ts';
import type { ValueMatch } from '#core/values/value-match.ts';
import type { HistoryMode } from '../../compare/view/changes/open-history.ts';

/** The ID of a built-in tab, or of a tab that a feature added. */
export type NodeViewTab = 'data' | 'children' | 'acl' | 'watch' | 'history' | (string & {});

export interface NodeTabRequest {
  readonly connectionId: string;
  readonly path: string;
  readonly tab: NodeViewTab;
  /** The ID of the mode that the Children tab should show. */
  readonly childrenMode?: string;
  /** The text that the Data tab should select. */
  readonly match?: ValueMatch;
}

/** A request to show a sub-tab of an open znode. The znode's editor handles it, and then resets it to null. */
export const nodeTabRequest = shallowRef<NodeTabRequest | null>(null);

/** A request to save the edits of an open znode and to close its tab. It is handled like `nodeTabRequest`. */
export const saveAndCloseRequest = shallowRef<Pick<NodeTabRequest, 'connectionId' | 'path'> | null>(null);

/** The sub-tab that the user chose last, by connection. */
export const chosenTabs = new Map<string, NodeViewTab>();

/** Keeps the sub-tab that the user chose last, unless it is Data or Children and would be empty. */
export function chooseInitialTab(
  chosen: NodeViewTab,
  stat: Pick<Stat, 'dataLength' | 'numChildren'> | null,
): NodeViewTab {
  if (stat === null || (chosen !== 'data' && chosen !== 'children')) return chosen;
  if (stat.numChildren === 0) return 'data';
  return stat.dataLength === 0 ? 'children' : chosen;
}

/** A parent without data has no versions worth listing. */
export const chooseHistoryMode = (stat: Pick<Stat, 'dataLength' | 'numChildren'> | null): HistoryMode =>
  stat !== null && stat.dataLength === 0 && stat.numChildren > 0 ? 'changes' : 'versions';
