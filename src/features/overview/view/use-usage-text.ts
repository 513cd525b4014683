/**
 * The Overview detects what an ensemble is used for, such as locks, elections or Kafka. This module formats each
 * detected use as one line of text.
 */

import { useText } from '../../../app/view/i18n/use-text.ts';
import type { DetectedUsage } from './store.ts';

export interface DetectedUsageFormatter {
  readonly formatUsageName: (usage: DetectedUsage) => string;
  readonly describeUsage: (usage: DetectedUsage) => string;
}

export function useDetectedUsageFormatter(): DetectedUsageFormatter {
  const { t, count } = useText();
  const joinList = (parts: readonly string[]): string => parts.join(t('common.list'));

  function describeLocks({ locks: listedLocks, held }: Extract<DetectedUsage, { kind: 'locks' }>): string {
    if (listedLocks.length === 0) return t(held === null ? 'overview.is.manyLocks' : 'overview.is.noLocks');
    const texts = listedLocks.map(({ name, holder, waiting }) =>
      count(name === '' ? 'overview.is.lockOwn' : 'overview.is.lock', waiting, { name, holder: holder.who }),
    );
    const more = (held ?? 0) - listedLocks.length;
    return [...texts, ...(more > 0 ? [count('overview.is.moreLocks', more)] : [])].join(t('common.between'));
  }

  return {
    formatUsageName: (usage) => (usage.kind === 'product' ? usage.product : t(`overview.kind.${usage.kind}`)),
    describeUsage(usage) {
      switch (usage.kind) {
        case 'locks':
          return describeLocks(usage);
        case 'election':
          return count('overview.is.election', usage.standby, { leader: usage.leader.who });
        case 'services':
          return joinList([
            ...usage.services.map(({ name, instances }) => count('overview.is.service', instances, { name })),
            ...(usage.more > 0 ? [count('overview.is.moreServices', usage.more)] : []),
          ]);
        case 'queue':
          return count('overview.is.queue', usage.waiting);
        case 'config':
          return count('overview.is.config', usage.entries);
        case 'product':
          return t('overview.is.product');
      }
    },
  };
}
