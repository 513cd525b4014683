/** The tables of commands and views: what is read from them holds together. */

import { describe, expect, test } from 'vitest';
import { canDo, listCommandIds, commandRow, isForStill, menuGroups } from '../../../src/app/view/base/commands.ts';
import { listKeyBindings } from '../../../src/app/view/base/key-bindings.ts';
import { closeTab, isView, NO_TABS, openTab } from '../../../src/app/view/base/tab-set.ts';
import { viewsOf } from '../../../src/app/view/base/views.ts';
import { nameOfCommand } from '../../../src/app/view/i18n/command-name.ts';
import { i18n } from '../../../src/app/view/i18n/i18n.ts';
import { findDialog } from '../../../src/app/view/stores/dialogs.ts';
import './load-features.ts';

describe('commands', () => {
  test('each stands in one menu, once, but for the one that opens them', () => {
    const inMenus = (['file', 'node', 'view', 'go', 'help'] as const).flatMap((menu) => menuGroups(menu).flat());
    expect(inMenus.toSorted()).toEqual(
      listCommandIds()
        .filter((id) => id !== 'showMenu')
        .toSorted(),
    );
  });

  test('the commands of features take their positions among those of the app', () => {
    expect(menuGroups('file')[0]).toEqual(['newConnection', 'openFile', 'startLocalEnsemble', 'startLocalServer']);
    expect(menuGroups('node').map((group) => group.join(' '))).toEqual([
      'refreshBranch readNewest searchBelow spaceBelow',
      'createChild renameNode watchNode deleteNode',
      'exportNode importNode copyNode moveNode compareNode setAclBelow editQuota asConfiguration subtreeHistory',
      'copyPath copyName',
      'collapseAll',
    ]);
  });

  test('a command that needs a live ensemble is offered only on the file formats that it lists', () => {
    expect(['dataDir', 'json', undefined].map((format) => isForStill('exportNode', format))).toEqual([
      true,
      false,
      false,
    ]);
    expect([isForStill('importNode', 'dataDir'), isForStill('copyNode', 'json')]).toEqual([false, true]);
  });

  test('nothing is changed on a read-only connection, and the root stays', () => {
    const possible = (path: string | null, readOnly: boolean): string[] =>
      listCommandIds().filter((id) => commandRow(id)?.when !== undefined && canDo(id, { path, readOnly }));
    expect(possible('/a', true)).toEqual([
      'readNewest',
      'searchBelow',
      'spaceBelow',
      'watchNode',
      'exportNode',
      'copyNode',
      'compareNode',
      'editQuota',
      'asConfiguration',
      'subtreeHistory',
      'copyPath',
      'copyName',
    ]);
    expect(possible('/a', false).filter((id) => !possible('/', false).includes(id))).toEqual([
      'renameNode',
      'deleteNode',
      'moveNode',
      'editQuota',
    ]);
    expect(possible(null, false)).toEqual([]);
  });
});

test('a registered dialog gets its props from the request', () => {
  const node = { connectionId: 'c', path: '/a' };
  expect(findDialog({ kind: 'quota', ...node })?.props).toEqual({ key: '/a', ...node });
  expect(findDialog({ kind: 'transfer', what: 'copy', ...node })?.props).toEqual({ kind: 'copy', ...node });
  expect(findDialog({ kind: 'settings' })).toBeUndefined();
});

describe('views', () => {
  test('they are listed by their order, not by the order of the features', () => {
    expect(
      viewsOf(undefined, 'tab')
        .map(({ name }) => name)
        .join(' '),
    ).toBe('overview search health changes sessions locks services space configuration lab products comparisons');
  });

  test('the command that shows one has a name, and its keys are nobody else’s', () => {
    const taken = [
      ...listKeyBindings().flatMap(({ keys }) => keys),
      ...viewsOf(undefined).flatMap(({ keys }) => keys ?? []),
    ];
    const views = viewsOf(undefined);
    for (const { command, keys = [] } of views) {
      expect(i18n.global.te(nameOfCommand(command))).toBe(true);
      for (const key of keys) expect(taken.filter((other) => other === key)).toEqual([key]);
    }
    expect(viewsOf(undefined, 'panel').map(({ command }) => command)).toEqual([
      'showFeed',
      'showCluster',
      'showRequests',
      'showConsole',
      'showPractice',
    ]);
  });

  test('one is a tab like a node, and no node is taken for one', () => {
    const set = openTab(openTab(NO_TABS, '/feed', true), 'feed', true);
    expect(set.tabs.map(({ path }) => [path, isView(path)])).toEqual([
      ['/feed', false],
      ['feed', true],
    ]);
    expect(closeTab(set, 'feed').active).toBe('/feed');
  });
});
