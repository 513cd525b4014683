/** Lets a review count the changes of all its diffs, and step through them. Each diff reports what it draws. */

import { computed, inject, onScopeDispose, provide, shallowReactive, shallowRef, watch, type InjectionKey } from 'vue';

interface ChangeSource {
  /** Its position in the document orders the diffs. */
  readonly getElement: () => Element | null;
  readonly count: () => number;
  /** Whether there are further changes, which are not drawn. */
  readonly isPartial?: () => boolean;
  /** Marks a change and scrolls to it. Null removes the mark. */
  readonly select: (index: number | null) => void;
}

const SOURCES_KEY: InjectionKey<Set<ChangeSource>> = Symbol('change sources');

/** Does nothing outside a review. */
export function useChangeSource(source: ChangeSource): void {
  const sources = inject(SOURCES_KEY, null);
  sources?.add(source);
  onScopeDispose(() => sources?.delete(source));
}

function compareByPosition(a: ChangeSource, b: ChangeSource): number {
  const first = a.getElement();
  const second = b.getElement();
  return first && second && first.compareDocumentPosition(second) & Node.DOCUMENT_POSITION_FOLLOWING ? -1 : 1;
}

export function provideChangeNavigation() {
  const sources = shallowReactive(new Set<ChangeSource>());
  provide(SOURCES_KEY, sources);
  const total = computed(() => [...sources].reduce((sum, { count }) => sum + count(), 0));
  const isPartial = computed(() => [...sources].some((source) => source.isPartial?.()));
  /** The index of the selected change, or null before the first step. */
  const current = shallowRef<number | null>(null);

  function select(index: number | null): void {
    current.value = index;
    let rest = index ?? -1;
    for (const source of [...sources].sort(compareByPosition)) {
      source.select(rest >= 0 && rest < source.count() ? rest : null);
      rest -= source.count();
    }
  }

  /** The first change follows the last. */
  const step = (by: 1 | -1): void => select(((current.value ?? (by > 0 ? -1 : 0)) + by + total.value) % total.value);
  watch(total, () => select(null));
  return { total, isPartial, current, step };
}
