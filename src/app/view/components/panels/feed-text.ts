/** How entries of the feed are told to people. */

import type { FeedEntry } from '../../stores/feed.ts';
import type { Text } from '../../i18n/use-text.ts';

export type Tone = 'plain' | 'created' | 'deleted' | 'changed' | 'session' | 'bad' | 'gap' | 'write';

const TONES: Readonly<Record<string, Tone>> = {
  NodeCreated: 'created',
  NodeDeleted: 'deleted',
  NodeDataChanged: 'changed',
  NodeChildrenChanged: 'changed',
  connecting: 'bad',
  expired: 'bad',
  authFailed: 'bad',
};

export function toneOf({ kind, type }: FeedEntry): Tone {
  if (kind === 'gap') return 'gap';
  if (kind === 'write') return 'write';
  return TONES[type] ?? (kind === 'session' ? 'session' : 'plain');
}

/** What happened, in a few words; a type that is not known here is shown as it came. */
export function whatOf({ kind, type }: FeedEntry, text: Text): string {
  if (kind === 'gap') return text.t('panels.feedPanel.gap');
  return text.any(`panels.feedPanel.${kind === 'write' ? 'wrote' : 'types'}.${type}`) ?? type;
}

/** Whose watch an event came to, as a few words; null for what is no watch event. */
export function whoseOf({ kind, watchId, watchKind }: FeedEntry, { t }: Text): string | null {
  if (kind !== 'watch') return null;
  if (watchId === null || watchKind === undefined) return t('panels.feedPanel.apps');
  const once = watchKind !== 'persistent' && watchKind !== 'recursive';
  return t(once ? 'panels.feedPanel.yoursGone' : 'panels.feedPanel.yours', {
    kind: t(`node.watch.kinds.${watchKind}`),
  });
}

export const hasValues = (entry: FeedEntry): boolean => entry.before !== undefined || entry.after !== undefined;
