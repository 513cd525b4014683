/** Formats the entries of the event feed for display. */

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

/** Returns a short label for the entry's type. An unknown type is shown untranslated. */
export function whatOf({ kind, type }: FeedEntry, text: Text): string {
  if (kind === 'gap') return text.t('panels.feedPanel.gap');
  return text.any(`panels.feedPanel.${kind === 'write' ? 'wrote' : 'types'}.${type}`) ?? type;
}

/**
 * Says whether the user or the app set the watch that received an event. Returns null if the entry is not a watch
 * event.
 */
export function whoseOf({ kind, watchId, watchKind }: FeedEntry, { t }: Text): string | null {
  if (kind !== 'watch') return null;
  if (watchId === null || watchKind === undefined) return t('panels.feedPanel.apps');
  const once = watchKind !== 'persistent' && watchKind !== 'recursive';
  return t(once ? 'panels.feedPanel.yoursGone' : 'panels.feedPanel.yours', {
    kind: t(`node.watch.kinds.${watchKind}`),
  });
}

export const hasValues = (entry: FeedEntry): boolean => entry.before !== undefined || entry.after !== undefined;
