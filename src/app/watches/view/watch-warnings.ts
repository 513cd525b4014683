/** Says what the user's watches cannot report. */

import { MAX_BASELINE_ZNODES, type UserWatchStatus } from '../contract/watches.ts';
import { joinText } from '../../shared/view/i18n/join-text.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';

const formatLimit = (): string => useFormat().number(MAX_BASELINE_ZNODES);

/** Says which changes of a watch cause no event. It is empty if none is known. */
export function describeUnreportedChanges(watch: UserWatchStatus): string {
  const { t, count } = useText();
  const { ended, unread, kind, path, baseline, emulated } = watch;
  if (ended !== null) return '';
  if (unread) return t(`watches.warnings.${kind === 'recursive' ? 'unreadRecursive' : 'unread'}`, { path });

  const sentences: string[] = [];
  if (baseline?.unreadable !== undefined) {
    const { count: total, firstPath } = baseline.unreadable;
    // An emulated watch needs READ permission on every server, and cannot find the descendants either.
    const key = emulated ? 'unwatchedSubtrees' : 'unreadDescendants';
    sentences.push(count(`watches.warnings.${key}`, total, { path: firstPath }));
  }
  if (emulated && baseline?.state === 'incomplete')
    sentences.push(t('watches.warnings.partlyWatched', { limit: formatLimit() }));
  return joinText(...sentences);
}

/** Also says which events lack an old value. */
export function describeWatchLimits(watch: UserWatchStatus): string {
  const { ended, unread, emulated, baseline } = watch;
  const unreported = describeUnreportedChanges(watch);
  const lacksOldValues = ended === null && !unread && !emulated && baseline?.state === 'incomplete';
  if (!lacksOldValues) return unreported;

  return joinText(unreported, useText().t('watches.warnings.incomplete', { limit: formatLimit() }));
}
