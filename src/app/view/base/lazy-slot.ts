/**
 * A slot in a view that is loaded lazily. Its components are loaded together with that view, so they are not part of the
 * first chunk, and they do not appear after the view as async components would.
 */

import type { Component } from 'vue';
import { defineSlot, type Accepting, type Slot } from './slot.ts';

export interface LazySlot<Props> extends Slot<Props> {
  /** Adds a component by its `import()`. Such components follow the others, in the order of adding. */
  addLazy<Candidate extends Component>(
    load: () => Promise<{ readonly default: Candidate & Accepting<Candidate, Props> }>,
  ): void;
  /** Resolves to the view once the slot's components have loaded too. Wrap the `import()` of the view in this. */
  loadWith<View>(view: Promise<View>): Promise<View>;
}

export function defineLazySlot<Props extends object>(): LazySlot<Props> {
  const slot = defineSlot<Props>();
  /** Each loader resolves to a function that adds its component, so that the order does not depend on timing. */
  const loaders: (() => Promise<() => void>)[] = [];
  return {
    ...slot,
    addLazy<Candidate extends Component>(
      load: () => Promise<{ readonly default: Candidate & Accepting<Candidate, Props> }>,
    ) {
      loaders.push(async () => {
        const { default: component } = await load();
        return () => slot.add<Candidate>(component);
      });
    },
    async loadWith(view) {
      const [loaded, adders] = await Promise.all([view, Promise.all(loaders.map((load) => load()))]);
      // Views that share the slot may load concurrently. Only the first to finish adds the components.
      if (loaders.splice(0).length > 0) for (const add of adders) add();
      return loaded;
    },
  };
}
