/**
 * Implements Apache’s watch rules (DataTree, WatchManager) with a linear list, as the reference for the real watch
 * tables. It returns groups of events where the order between connections is unspecified.
 */

import type { TreeChange } from '../../../../src/server/tree/changes.ts';
import type { WatchKind } from '../../../../src/server/watches/watch-managers.ts';
import { isWithin, parentPath } from '../../../../src/core/model/zpath.ts';

export interface SimpleWatch {
  readonly connection: number;
  readonly path: string;
  /** Exists watches are stored as data watches. */
  readonly kind: Exclude<WatchKind, 'exist'>;
}

export type SimpleEvent = `${number} ${number} ${string}`;

export class SimpleWatches {
  watches: SimpleWatch[] = [];

  add(connection: number, path: string, kind: WatchKind): void {
    const watch: SimpleWatch = { connection, path, kind: kind === 'exist' ? 'data' : kind };
    if (!this.watches.some((other) => same(other, watch))) this.watches.push(watch);
  }

  /** Removes watches by the removeWatches type: 1 children, 2 data, 3 any, 4 persistent, 5 persistent recursive. */
  remove(connection: number, path: string, type: number): boolean {
    const kinds: Record<number, readonly string[]> = {
      1: ['child'],
      2: ['data'],
      3: ['child', 'data', 'persistent', 'recursive'],
      4: ['persistent'],
      5: ['recursive'],
    };
    const before = this.watches.length;
    this.watches = this.watches.filter(
      (watch) => !(watch.connection === connection && watch.path === path && kinds[type]?.includes(watch.kind)),
    );
    return this.watches.length < before;
  }

  /** Returns the groups of events in order. The order within a group is unspecified. */
  trigger(change: TreeChange): SimpleEvent[][] {
    const { path } = change;
    const parent = parentPath(path) ?? '/';
    const type = { created: 1, deleted: 2, data: 3 }[change.kind];
    const onNode = this.#who((watch) =>
      watch.kind === 'recursive' ? isWithin(path, watch.path) : watch.path === path && watch.kind !== 'child',
    );
    const groups = [[...onNode].map((connection): SimpleEvent => `${connection} ${type} ${path}`)];
    this.watches = this.watches.filter((watch) => !(watch.path === path && watch.kind === 'data'));
    if (change.kind === 'data') return groups;
    if (change.kind === 'deleted') {
      const onChildren = this.#who(
        (watch) => watch.path === path && (watch.kind === 'child' || watch.kind === 'persistent'),
      );
      groups.push(
        [...onChildren]
          .filter((connection) => !onNode.has(connection))
          .map((connection): SimpleEvent => `${connection} 2 ${path}`),
      );
      this.watches = this.watches.filter((watch) => !(watch.path === path && watch.kind === 'child'));
    }
    const onParent = this.#who(
      (watch) => watch.path === parent && (watch.kind === 'child' || watch.kind === 'persistent'),
    );
    groups.push([...onParent].map((connection): SimpleEvent => `${connection} 4 ${parent}`));
    this.watches = this.watches.filter((watch) => !(watch.path === parent && watch.kind === 'child'));
    return groups;
  }

  #who(matches: (watch: SimpleWatch) => boolean): Set<number> {
    return new Set(this.watches.filter(matches).map((watch) => watch.connection));
  }
}

function same(a: SimpleWatch, b: SimpleWatch): boolean {
  return a.connection === b.connection && a.path === b.path && a.kind === b.kind;
}
