/**
 * Extension points let features add to the app without the app importing them. The app defines a point next to the code
 * that reads it, and a feature adds to it in its view/register.ts.
 */

export interface ExtensionPoint<Item> {
  /**
   * Adds an item. Items with a lower `order` come first. Items with the same order stay in the order in which they were
   * added.
   */
  add(item: Item, order?: number): void;
  /**
   * The items in order. Features may still be registering while modules load, so read this inside a function, never at
   * module level.
   */
  readonly items: readonly Item[];
}

export function defineExtensionPoint<Item>(): ExtensionPoint<Item> {
  const entries: { readonly item: Item; readonly order: number }[] = [];
  let items: readonly Item[] = [];
  return {
    add(item, order = 0) {
      entries.push({ item, order });
      items = entries.sort((a, b) => a.order - b.order).map((entry) => entry.item);
    },
    get items() {
      return items;
    },
  };
}
