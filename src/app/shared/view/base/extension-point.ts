/**
 * An extension point is a list to which features add items, such as tabs or buttons. The core app reads the list, so it
 * does not need to import the features.
 *
 * The core app defines each extension point next to the code that reads it. A feature adds its items in its own
 * view/register.ts.
 */

import { isViewer } from './viewer.ts';

export interface ExtensionPoint<Item> {
  /**
   * Adds an item. Items with a lower `order` come first. Items with the same order stay in the order in which they were
   * added.
   */
  add(item: Item, order?: number): void;
  /** Like `add`, but someone with a view-only link gets the item too. */
  addForAll(item: Item, order?: number): void;
  /**
   * The registered items, sorted by `order`. Read this property only inside a function, never at the top level of a
   * module. While modules are loading, features may still be adding items.
   */
  readonly items: readonly Item[];
}

export function defineExtensionPoint<Item>(): ExtensionPoint<Item> {
  const entries: { readonly item: Item; readonly order: number; readonly isForAll: boolean }[] = [];
  let items: readonly Item[] = [];
  let viewerItems: readonly Item[] = [];
  const createAdder =
    (isForAll: boolean) =>
    (item: Item, order = 0): void => {
      entries.push({ item, order, isForAll });
      items = entries.sort((a, b) => a.order - b.order).map((entry) => entry.item);
      viewerItems = entries.filter((entry) => entry.isForAll).map((entry) => entry.item);
    };
  return {
    add: createAdder(false),
    addForAll: createAdder(true),
    get items() {
      return isViewer() ? viewerItems : items;
    },
  };
}
