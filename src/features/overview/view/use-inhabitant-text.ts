/** Formats each detected usage of an ensemble as one line of text. */

import { useText } from '../../../app/view/i18n/use-text.ts';
import type { Inhabitant } from './store.ts';

export interface InhabitantText {
  readonly nameOf: (one: Inhabitant) => string;
  readonly textOf: (one: Inhabitant) => string;
}

export function useInhabitantText(): InhabitantText {
  const { t, count } = useText();
  const list = (parts: readonly string[]): string => parts.join(t('common.list'));

  function locks({ locks: shown, held }: Extract<Inhabitant, { kind: 'locks' }>): string {
    if (shown.length === 0) return t(held === null ? 'overview.is.manyLocks' : 'overview.is.noLocks');
    const texts = shown.map(({ name, holder, waiting }) =>
      count(name === '' ? 'overview.is.lockOwn' : 'overview.is.lock', waiting, { name, holder: holder.who }),
    );
    const more = (held ?? 0) - shown.length;
    return [...texts, ...(more > 0 ? [count('overview.is.moreLocks', more)] : [])].join(t('common.between'));
  }

  return {
    nameOf: (one) => (one.kind === 'product' ? one.product : t(`overview.kind.${one.kind}`)),
    textOf(one) {
      switch (one.kind) {
        case 'locks':
          return locks(one);
        case 'election':
          return count('overview.is.election', one.standby, { leader: one.leader.who });
        case 'services':
          return list([
            ...one.services.map(({ name, instances }) => count('overview.is.service', instances, { name })),
            ...(one.more > 0 ? [count('overview.is.moreServices', one.more)] : []),
          ]);
        case 'queue':
          return count('overview.is.queue', one.waiting);
        case 'config':
          return count('overview.is.config', one.entries);
        case 'product':
          return t('overview.is.product');
      }
    },
  };
}
