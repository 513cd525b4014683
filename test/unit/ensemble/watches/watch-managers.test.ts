/**
 * Tests which connections get which watch events, and in which order: rule by rule, and against a reference on random
 * input.
 */

import { describe, expect, test } from 'vitest';
import { below, seededRandom } from '../../../../src/core/base/random.ts';
import type { TreeChange } from '../../../../src/server/tree/changes.ts';
import { WatchManagers, type WatchNotice, type WatchKind } from '../../../../src/server/watches/watch-managers.ts';
import { OPEN_ACL, READ_ACL } from '../../../../src/core/model/acl.ts';
import { eventName, type WatcherType } from '../../../../src/core/model/watch.ts';
import { SimpleWatches, type SimpleEvent } from './simple-watches.ts';

const change = (kind: TreeChange['kind'], path: string): TreeChange => ({
  kind,
  path,
  zxid: 7n,
  acl: OPEN_ACL,
  parentAcl: READ_ACL,
});
const shown = (events: readonly WatchNotice[]): string[] =>
  events.map(({ connection, type, path }) => `${connection} ${eventName(type)} ${path}`);

/**
 * Returns the events that a watch on /a/b gets over the znode's lifetime. The watch is set again before each change.
 */
function life(kind: WatchKind): string[] {
  const tables = new WatchManagers();
  const steps = [
    change('created', '/a/b'),
    change('data', '/a/b'),
    change('created', '/a/b/c'),
    change('data', '/a/b/c'),
    change('created', '/a/b/c/d'),
    change('deleted', '/a/b/c/d'),
    change('deleted', '/a/b/c'),
    change('deleted', '/a/b'),
    change('created', '/a/other'),
    change('data', '/a'),
  ];
  return steps.flatMap((step) => {
    tables.add(1, '/a/b', kind);
    return shown(tables.trigger(step));
  });
}

describe('watch types', () => {
  test('exists and data watches fire on create, data change and delete', () => {
    const heard = ['1 NodeCreated /a/b', '1 NodeDataChanged /a/b', '1 NodeDeleted /a/b'];
    expect(life('exist')).toEqual(heard);
    expect(life('data')).toEqual(heard);
  });

  test('a child watch fires on child changes and on delete', () => {
    expect(life('child')).toEqual(['1 NodeChildrenChanged /a/b', '1 NodeChildrenChanged /a/b', '1 NodeDeleted /a/b']);
  });

  test('a persistent watch fires on changes to the znode and to its child list', () => {
    expect(life('persistent')).toEqual([
      '1 NodeCreated /a/b',
      '1 NodeDataChanged /a/b',
      '1 NodeChildrenChanged /a/b',
      '1 NodeChildrenChanged /a/b',
      '1 NodeDeleted /a/b',
    ]);
  });

  test('a persistent recursive watch fires for descendants, but never with NodeChildrenChanged', () => {
    expect(life('recursive')).toEqual([
      '1 NodeCreated /a/b',
      '1 NodeDataChanged /a/b',
      '1 NodeCreated /a/b/c',
      '1 NodeDataChanged /a/b/c',
      '1 NodeCreated /a/b/c/d',
      '1 NodeDeleted /a/b/c/d',
      '1 NodeDeleted /a/b/c',
      '1 NodeDeleted /a/b',
    ]);
  });

  test('one-shot watches are removed when they fire, and persistent ones remain', () => {
    const tables = new WatchManagers();
    for (const kind of ['data', 'child', 'persistent', 'recursive'] as const) tables.add(1, '/a', kind);
    tables.trigger(change('data', '/a'));
    tables.trigger(change('created', '/a/x'));
    expect([2, 1, 4, 5].map((type) => tables.check(1, '/a', type as WatcherType))).toEqual([false, false, true, true]);
    expect(tables.watchCount).toBe(2);
  });
});

describe('a change', () => {
  test('notifies a connection once, however many of its watches match', () => {
    const tables = new WatchManagers();
    tables.add(1, '/a', 'recursive');
    tables.add(1, '/a/b', 'recursive');
    tables.add(1, '/a/b', 'persistent');
    tables.add(1, '/a/b', 'data');
    tables.add(1, '/a/b', 'child');
    expect(shown(tables.trigger(change('deleted', '/a/b')))).toEqual(['1 NodeDeleted /a/b']);
  });

  test('notifies data watchers, then child watchers, then the parent\'s watchers', () => {
    const tables = new WatchManagers();
    tables.add(3, '/', 'child');
    tables.add(2, '/a', 'child');
    tables.add(1, '/a', 'data');
    tables.add(2, '/', 'persistent');
    expect(shown(tables.trigger(change('deleted', '/a')))).toEqual([
      '1 NodeDeleted /a',
      '2 NodeDeleted /a',
      '3 NodeChildrenChanged /',
      '2 NodeChildrenChanged /',
    ]);
    expect(tables.watchCount).toBe(2);
  });

  test('consumes the child watch of a connection that was already notified of the delete', () => {
    const tables = new WatchManagers();
    tables.add(1, '/a', 'data');
    tables.add(1, '/a', 'child');
    expect(shown(tables.trigger(change('deleted', '/a')))).toEqual(['1 NodeDeleted /a']);
    expect(tables.watchCount).toBe(0);
  });

  test('carries its zxid and the ACL to check for READ', () => {
    const tables = new WatchManagers();
    tables.add(1, '/a', 'data');
    tables.add(1, '/', 'child');
    expect(tables.trigger(change('created', '/a'))).toEqual([
      { connection: 1, type: 1, path: '/a', zxid: 7n, acl: OPEN_ACL },
      { connection: 1, type: 4, path: '/', zxid: 7n, acl: READ_ACL },
    ]);
  });

  test('does not trigger a recursive watch on a path that is only a string prefix', () => {
    const tables = new WatchManagers();
    tables.add(1, '/a', 'recursive');
    expect(tables.trigger(change('data', '/ab'))).toEqual([]);
    expect(shown(tables.trigger(change('data', '/a/b')))).toEqual(['1 NodeDataChanged /a/b']);
    tables.add(2, '/', 'recursive');
    expect(shown(tables.trigger(change('data', '/ab')))).toEqual(['2 NodeDataChanged /ab']);
    expect(shown(tables.trigger(change('data', '/')))).toEqual(['2 NodeDataChanged /']);
  });
});

describe('setWatches after a reconnect', () => {
  const nodes = new Map([
    ['/old', { mzxid: 5n, pzxid: 5n, acl: OPEN_ACL }],
    ['/new', { mzxid: 15n, pzxid: 15n, acl: READ_ACL }],
  ]);
  const view = { summary: (path: string) => nodes.get(path) };

  test('fires missed events immediately and registers the other watches', () => {
    const tables = new WatchManagers();
    const all = ['/old', '/new', '/gone'];
    const lists = {
      dataWatches: all,
      existWatches: all,
      childWatches: all,
      persistentWatches: all,
      persistentRecursiveWatches: all,
    };
    const events = tables.reset(1, 10n, lists, view);
    expect(shown(events)).toEqual([
      '1 NodeDataChanged /new',
      '1 NodeDeleted /gone',
      '1 NodeCreated /old',
      '1 NodeCreated /new',
      '1 NodeChildrenChanged /new',
      '1 NodeDeleted /gone',
    ]);
    expect(events.every(({ zxid }) => zxid === -1n)).toBe(true);
    expect(events.map(({ acl }) => acl)).toEqual([READ_ACL, null, OPEN_ACL, READ_ACL, READ_ACL, null]);
    expect(all.map((path) => tables.check(1, path, 2))).toEqual([true, false, true]);
    expect(all.map((path) => tables.check(1, path, 1))).toEqual([true, false, false]);
    expect(all.map((path) => [tables.check(1, path, 4), tables.check(1, path, 5)]).flat()).toEqual(Array(6).fill(true));
  });
});

describe('watch statistics', () => {
  test('cover only the data table in wchs, wchc and wchp, and both tables in watch_count', () => {
    const tables = new WatchManagers();
    tables.add(1, '/a', 'data');
    tables.add(1, '/a', 'exist');
    tables.add(2, '/a', 'persistent');
    tables.add(2, '/b', 'recursive');
    tables.add(3, '/c', 'child');
    expect(tables.summary()).toEqual({ connections: 2, paths: 2, watches: 3 });
    expect(tables.watchCount).toBe(5);
    expect([...tables.byConnection()]).toEqual([
      [1, ['/a']],
      [2, ['/a', '/b']],
    ]);
    expect([...tables.byPath()]).toEqual([
      ['/a', [1, 2]],
      ['/b', [2]],
    ]);
    tables.removeConnection(2);
    tables.removeConnection(9);
    expect(tables.summary()).toEqual({ connections: 1, paths: 1, watches: 1 });
    expect(tables.watchCount).toBe(2);
  });
});

describe('the watch registry with random operations', () => {
  const paths = ['/', '/a', '/a/b', '/a/b/c', '/a/bc', '/d'];
  const kinds = ['data', 'exist', 'child', 'persistent', 'recursive'] as const;

  test.each([1, 2, 3, 4])('matches the reference list (seed %i)', (seed) => {
    const random = seededRandom(seed);
    const pick = <T>(items: readonly T[]): T => items[below(random, items.length)] as T;
    const tables = new WatchManagers();
    const simple = new SimpleWatches();
    for (let i = 0; i < 5000; i++) {
      const dice = below(random, 100);
      const connection = below(random, seed + 1);
      const path = pick(paths);
      if (dice < 60) {
        const kind = pick(kinds);
        tables.add(connection, path, kind);
        simple.add(connection, path, kind);
      } else if (dice < 75) {
        const type = (1 + below(random, 5)) as WatcherType;
        expect(tables.check(connection, path, type)).toBe(new SimpleWatchesView(simple).has(connection, path, type));
        expect(tables.remove(connection, path, type)).toBe(simple.remove(connection, path, type));
      } else if (dice < 77) {
        tables.removeConnection(connection);
        simple.watches = simple.watches.filter((watch) => watch.connection !== connection);
      } else {
        compare(tables, simple, change(path === '/' ? 'data' : pick(['created', 'deleted', 'data'] as const), path));
      }
    }
  });

  function compare(tables: WatchManagers, simple: SimpleWatches, step: TreeChange): void {
    const events = tables
      .trigger(step)
      .map(({ connection, type, path }): SimpleEvent => `${connection} ${type} ${path}`);
    for (const group of simple.trigger(step)) {
      expect(events.splice(0, group.length).sort()).toEqual(group.sort());
    }
    expect(events).toEqual([]);
  }
});

class SimpleWatchesView extends SimpleWatches {
  constructor(of: SimpleWatches) {
    super();
    this.watches = [...of.watches];
  }

  has(connection: number, path: string, type: number): boolean {
    return this.remove(connection, path, type);
  }
}
