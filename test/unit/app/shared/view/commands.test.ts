/** Tests that the command and view registries are consistent. */

import { describe, expect, test } from 'vitest';
import {
  canRunCommand,
  listCommandIds,
  getCommandDefinition,
  isCommandAvailableOffline,
  getMenuGroups,
} from '#app/shared/view/base/commands.ts';
import { CONTROL_COMMANDS } from '#app/shared/view/base/control-commands.ts';
import { listKeyBindings } from '#app/shared/view/base/key-bindings.ts';
import { closeTab, isNonZnodeTabPath, EMPTY_TAB_SET, openTab } from '#app/workbench/view/tab-set.ts';
import { listConnectionViews, listViewsWithCommand } from '#app/shared/view/base/views.ts';
import { getCommandLabelKey } from '#app/shared/view/i18n/command-name.ts';
import { findTemplate } from '#app/shared/view/i18n/messages.ts';
import './load-features.ts';

describe('commands', () => {
  test('are grouped into menus only once', () => {
    expect(getMenuGroups('file')[0]).toBe(getMenuGroups('file')[0]);
  });

  test('each appear in exactly one menu, except for those of other controls', () => {
    const inMenus = (['file', 'node', 'view', 'go', 'help'] as const).flatMap((menu) => getMenuGroups(menu).flat());
    expect(inMenus.toSorted()).toEqual(
      listCommandIds()
        .filter((id) => id !== 'showMenu' && !(id in CONTROL_COMMANDS))
        .toSorted(),
    );
  });

  test('the commands of features take their positions among those of the app', () => {
    expect(getMenuGroups('file')[0]).toEqual([
      'newConnection',
      'openFile',
      'openDataDirectory',
      'startLocalEnsemble',
      'startLocalServer',
      'openBackupArchive',
    ]);
    expect(getMenuGroups('node').map((group) => group.join(' '))).toEqual([
      'refreshBranch readNewest searchBelow spaceBelow',
      'createChild renameNode watchNode unwatchNode deleteNode',
      'cutNodes copyNodes pasteNodes duplicateNodes undoLastWrite',
      'nodeHistory snapshotNode exportNode importNode copyNode moveNode compareNode reportAccess setAclBelow editQuota asConfiguration',
      'copyPath copyName copyData copyLink',
      'openInNewTab openBeside toggleFavourite labelFavourite removeRoot',
    ]);
  });

  test('a command that needs a live ensemble is offered only on the file formats that it lists', () => {
    expect(['dataDir', 'json', undefined].map((format) => isCommandAvailableOffline('exportNode', format))).toEqual([
      true,
      false,
      false,
    ]);
    expect([isCommandAvailableOffline('importNode', 'dataDir'), isCommandAvailableOffline('copyNode', 'json')]).toEqual(
      [false, true],
    );
  });

  test('need a znode, and cannot remove the root', () => {
    const listEnabled = (path: string | null): string[] =>
      listCommandIds().filter((id) => getCommandDefinition(id)?.when !== undefined && canRunCommand(id, { path }));
    expect(listEnabled('/a').filter((id) => !listEnabled('/').includes(id))).toEqual([
      'renameNode',
      'deleteNode',
      'cutNodes',
      'copyNodes',
      'duplicateNodes',
      'moveNode',
      'editQuota',
    ]);
    expect(listEnabled(null)).toEqual([]);
  });
});

describe('views', () => {
  test('they are listed by their order, not by the order of the features', () => {
    expect(
      listConnectionViews(undefined, 'tab')
        .map(({ name }) => name)
        .join(' '),
    ).toBe(
      'overview cluster rollingRestart watches search changes health traffic sessions backups logAnalysis activity compare configuration lab locks services products space',
    );
  });

  test('each have a named command and unique shortcuts', () => {
    const allKeys = [
      ...listKeyBindings().flatMap(({ keys }) => keys),
      ...listConnectionViews(undefined).flatMap(({ keys }) => keys ?? []),
    ];
    const views = listViewsWithCommand();
    for (const { command, keys = [] } of views) {
      expect(findTemplate('en', getCommandLabelKey(command))).toBeDefined();
      for (const key of keys) expect(allKeys.filter((other) => other === key)).toEqual([key]);
    }
    expect(listConnectionViews(undefined, 'panel').map(({ command }) => command)).toEqual([
      'showConsole',
      'showRequests',
      'showFeed',
      'showPractice',
    ]);
  });

  test('open as tabs like znodes, and are not confused with a znode of the same name', () => {
    const set = openTab(openTab(EMPTY_TAB_SET, '/feed', true), 'feed', true);
    expect(set.tabs.map(({ path }) => [path, isNonZnodeTabPath(path)])).toEqual([
      ['/feed', false],
      ['feed', true],
    ]);
    expect(closeTab(set, 'feed').active).toBe('/feed');
  });
});
