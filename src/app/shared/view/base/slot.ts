/**
 * A slot is a place in the UI to which features can add Vue components. `<SlotOutlet :of="slot" :props="{ … }" />`
 * renders the added components.
 */

import type { Component } from 'vue';
import { defineExtensionPoint } from './extension-point.ts';

/**
 * Resolves to the component's type if the component declares all of `Props` and requires no other props. Otherwise it
 * resolves to `never`.
 */
export type ComponentIfPropsMatch<Candidate, Props> = Candidate extends new () => { $props: infer Declared }
  ? [Props, keyof Props] extends [Declared, keyof Declared]
    ? Candidate
    : never
  : Candidate;

export interface SlotRegistrationOptions<Props> {
  /** Components with a lower order come first. The default is 0. */
  readonly order?: number;
  /** Whether someone with a view-only link sees the component too. */
  readonly isForAll?: boolean;
  /** The component is rendered only while this returns true. A lazy component is not loaded before that. */
  readonly when?: (props: Props) => boolean;
}

export interface ComponentSlot<Props> {
  add<Candidate extends Component>(
    component: Candidate & ComponentIfPropsMatch<Candidate, Props>,
    options?: SlotRegistrationOptions<Props>,
  ): void;
  /** The components to render for these props, in order. */
  select(props: Props): readonly { readonly key: number; readonly component: Component }[];
}

export function defineSlot<Props extends object = Record<never, never>>(): ComponentSlot<Props> {
  const entries = defineExtensionPoint<
    SlotRegistrationOptions<Props> & { readonly key: number; readonly component: Component }
  >();
  return {
    add: (component, options = {}) =>
      entries[options.isForAll ? 'addForAll' : 'add'](
        { ...options, key: entries.items.length, component },
        options.order,
      ),
    select: (props) => entries.items.filter(({ when }) => when?.(props) ?? true),
  };
}
