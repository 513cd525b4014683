/**
 * Builds the app's menus from the table of commands. The desktop app shows them in the native menu bar, and a browser
 * shows them behind the menu button.
 */

import { defineStore } from 'pinia';
import { computed, watch } from 'vue';
import type { AppSettings } from '#app/shared/contract/app.ts';
import type { NativeMenuItem, NativeMenuDefinition } from '#app/shared/contract/window.ts';
import type { StaticCommandId } from '#app/shared/view/base/app-commands.ts';
import {
  getCommandDefinition,
  getMenuGroup,
  getMenuGroups,
  listZnodeCommandIds,
} from '#app/shared/view/base/commands.ts';
import { isEditCommand, runEditCommand } from '#app/shared/view/base/edit-commands.ts';
import { listConnectionViews } from '#app/shared/view/base/views.ts';
import { getCommandLabelKey, type CommandId } from '#app/shared/view/i18n/command-name.ts';
import { languages } from '#app/shared/view/i18n/i18n.ts';
import { getTranslation } from '#app/shared/view/i18n/backend-messages.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { isMac, useCommandsStore } from '#app/shared/view/stores/commands.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { layOutNodeMenu } from '#app/explorer/view/node-menu-layout.ts';

const MENUS = ['file', 'node', 'view', 'go', 'help'] as const;

type CommandGroups = readonly (readonly CommandId[])[];

const listViewCommands = (location: 'tab' | 'panel'): CommandId[] =>
  listConnectionViews(undefined, location)
    .filter(({ sidebar = 'main' }) => sidebar === 'main')
    .map(({ command }) => command);

/** Returns the submenus of a menu. They hold its less common commands, which keeps the menu short. */
function listSubmenus(menu: (typeof MENUS)[number]) {
  const all = [
    { menu: 'file', name: 'connection', groups: [getMenuGroup('file:connection')] },
    { menu: 'view', name: 'views', groups: [listViewCommands('tab')] },
    { menu: 'view', name: 'editor', groups: [getMenuGroup('view:editor')] },
    { menu: 'view', name: 'panel', groups: [getMenuGroup('view:panel'), listViewCommands('panel')] },
    { menu: 'view', name: 'theme', groups: [getMenuGroup('view:theme')] },
    { menu: 'view', name: 'language', groups: [getMenuGroup('view:language')] },
    { menu: 'go', name: 'focus', groups: [getMenuGroup('go:focus')] },
    { menu: 'go', name: 'switch', groups: [getMenuGroup('go:tab'), getMenuGroup('go:connection')] },
  ] as const;
  return all.filter((submenu) => submenu.menu === menu && submenu.groups.some((group) => group.length > 0));
}

/** Returns whether a theme or language command matches the current setting, or null for any other command. */
function getCheckedState(id: CommandId, { theme, language }: AppSettings): boolean | null {
  const choices: Partial<Record<StaticCommandId, boolean>> = {
    themeSystem: theme === 'system',
    themeLight: theme === 'light',
    themeDark: theme === 'dark',
    languageSystem: language === 'system',
    ...Object.fromEntries(languages.map(({ tag }) => [`language.${tag}`, language === tag])),
  };
  return choices[id as StaticCommandId] ?? null;
}

function hasOnlyTreeKeys(id: CommandId): boolean {
  const { keys, treeKeys } = getCommandDefinition(id) ?? {};
  return keys === undefined && treeKeys !== undefined;
}

function sendMenus(menus: NativeMenuDefinition[], language: string): void {
  void getBackend()
    .call('window.menus', { menus, translation: getTranslation(language, 'desktop') })
    .catch(() => undefined);
}

export const useMenusStore = defineStore('menus', () => {
  const { t, language } = useText();
  const app = useAppStore();
  const commands = useCommandsStore();
  const dialogs = useDialogsStore();

  /** Menu commands, like shortcuts, are disabled while a dialog or password prompt is open. */
  const isIdle = computed(() => !dialogs.isAnyOpen);

  const toMenuEntry = (id: CommandId): NativeMenuItem => ({
    command: id,
    label: t(getCommandLabelKey(id), getCommandDefinition(id)?.titleParams),
    // On macOS, do not show the shortcuts that apply only to the tree. macOS registers every shortcut that a menu
    // shows, so these shortcuts would then fire anywhere in the app.
    keys: isMac && hasOnlyTreeKeys(id) ? null : (commands.getShortcut(id) ?? null),
    enabled: isIdle.value && commands.available.includes(id),
    checked: getCheckedState(id, app.settings),
  });

  const isOffered = (id: CommandId): boolean =>
    app.info?.host === 'electron' || getCommandDefinition(id)?.desktopOnly !== true;

  const toEntryGroups = (groups: CommandGroups): NativeMenuItem[][] =>
    groups.map((group) => group.filter(isOffered).map(toMenuEntry)).filter((group) => group.length > 0);

  /** As in the tree, Unwatch replaces Watch, and only a root that the user has added can be removed. */
  function isRelevant(id: CommandId): boolean {
    if (id === 'watchNode') return !commands.available.includes('unwatchNode');
    return (id !== 'unwatchNode' && id !== 'removeRoot') || commands.available.includes(id);
  }

  function buildNodeMenu(): NativeMenuDefinition {
    const { main, more } = layOutNodeMenu(listZnodeCommandIds().filter(isRelevant));
    return {
      name: 'node',
      label: t('workbench.menus.node'),
      groups: toEntryGroups(main),
      submenus: [{ label: t('tree.menu.more'), groups: toEntryGroups(more) }],
    };
  }

  function buildMenu(name: (typeof MENUS)[number]): NativeMenuDefinition {
    if (name === 'node') return buildNodeMenu();

    const submenus = listSubmenus(name);
    const nested = new Set<CommandId>(submenus.flatMap(({ groups }) => groups.flat()));
    return {
      name,
      label: t(`workbench.menus.${name}`),
      groups: toEntryGroups(getMenuGroups(name).map((group) => group.filter((id) => !nested.has(id)))),
      submenus: submenus.map((submenu) => ({
        label: t(`workbench.submenus.${submenu.name}`),
        groups: toEntryGroups(submenu.groups),
      })),
    };
  }

  const menus = computed((): readonly NativeMenuDefinition[] => MENUS.map(buildMenu));

  function run(command: string): void {
    // Edit commands, such as Undo, also run while a dialog is open, so that they work in its fields.
    if (isEditCommand(command)) runEditCommand(command, isMac);
    else if (isIdle.value) commands.run(command as CommandId);
  }

  /**
   * Starts keeping the native menu bar up to date. Menus are sent only after the backend has reported that it is the
   * desktop app.
   */
  function start(): void {
    getBackend().on('window.menuCommand', ({ command }) => run(command));
    const serializedMenus = computed(() => (app.info?.host === 'electron' ? JSON.stringify(menus.value) : null));
    watch(
      [serializedMenus, language],
      ([now]) => {
        if (now !== null) sendMenus([...menus.value], language.value);
      },
      { immediate: true },
    );
  }

  return { menus, buildMenu, toMenuEntry, run, start };
});
