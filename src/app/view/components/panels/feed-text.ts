/** Formats the entries of the event feed for display. */

import type { EventFeedEntry } from '../../stores/feed.ts';
import type { Translator } from '../../i18n/use-text.ts';

export type FeedEntryStyle = 'plain' | 'created' | 'deleted' | 'changed' | 'session' | 'bad' | 'gap' | 'write';

const STYLE_BY_TYPE: Readonly<Record<string, FeedEntryStyle>> = {
  NodeCreated: 'created',
  NodeDeleted: 'deleted',
  NodeDataChanged: 'changed',
  NodeChildrenChanged: 'changed',
  connecting: 'bad',
  expired: 'bad',
  authFailed: 'bad',
};

export function getFeedEntryStyle({ kind, type }: EventFeedEntry): FeedEntryStyle {
  if (kind === 'gap') return 'gap';
  if (kind === 'write') return 'write';
  return STYLE_BY_TYPE[type] ?? (kind === 'session' ? 'session' : 'plain');
}

/** Returns a short label for the entry's type. An unknown type is shown untranslated. */
export function formatEventFeedEntryType({ kind, type }: EventFeedEntry, text: Translator): string {
  if (kind === 'gap') return text.t('panels.feedPanel.gap');
  return text.any(`panels.feedPanel.${kind === 'write' ? 'wrote' : 'types'}.${type}`) ?? type;
}

/**
 * Says whether the user or the app set the watch that received an event. Returns null if the entry is not a watch
 * event.
 */
export function describeWatchOwner({ kind, watchId, watchKind }: EventFeedEntry, { t }: Translator): string | null {
  if (kind !== 'watch') return null;
  if (watchId === null || watchKind === undefined) return t('panels.feedPanel.apps');
  const isOneShot = watchKind !== 'persistent' && watchKind !== 'recursive';
  return t(isOneShot ? 'panels.feedPanel.yoursGone' : 'panels.feedPanel.yours', {
    kind: t(`node.watch.kinds.${watchKind}`),
  });
}

export const feedEntryHasValues = (entry: EventFeedEntry): boolean =>
  entry.before !== undefined || entry.after !== undefined;
