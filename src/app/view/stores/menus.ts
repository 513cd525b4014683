/**
 * Builds the app's menus from the table of commands. The desktop app shows them in the native menu bar, and a browser
 * shows them behind the menu button.
 */

import { defineStore } from 'pinia';
import { computed, watch } from 'vue';
import type { Settings } from '../../contract/app.ts';
import type { MenuEntry, PageMenu } from '../../contract/window.ts';
import type { OwnCommandId } from '../base/app-commands.ts';
import { commandRow, menuGroups } from '../base/commands.ts';
import { isEditCommand, runEditCommand } from '../base/edit-commands.ts';
import { viewsOf } from '../base/views.ts';
import { nameOfCommand, type CommandId } from '../i18n/command-name.ts';
import { useText } from '../i18n/use-text.ts';
import { useAppStore } from './app.ts';
import { backend } from './backend.ts';
import { isMac, useCommandsStore } from './commands.ts';
import { useDialogsStore } from './dialogs.ts';
import { useSecretsStore } from './secrets.ts';

const MENUS = ['file', 'node', 'view', 'go', 'help'] as const;

/** Returns whether a theme or language command matches the current setting, or null for any other command. */
function chosen(id: CommandId, { theme, language }: Settings): boolean | null {
  const choices: Partial<Record<OwnCommandId, boolean>> = {
    themeSystem: theme === 'system',
    themeLight: theme === 'light',
    themeDark: theme === 'dark',
    languageSystem: language === 'system',
    languageEnglish: language === 'en',
    languageChinese: language === 'zh-CN',
  };
  return choices[id as OwnCommandId] ?? null;
}

export const useMenusStore = defineStore('menus', () => {
  const { t } = useText();
  const app = useAppStore();
  const commands = useCommandsStore();
  const dialogs = useDialogsStore();
  const secrets = useSecretsStore();

  /** Menu commands, like shortcuts, are disabled while a dialog or password prompt is open. */
  const free = computed(() => dialogs.current === null && secrets.question === null);

  const entry = (id: CommandId): MenuEntry => ({
    command: id,
    label: t(nameOfCommand(id)),
    // macOS registers every shortcut that a menu shows, which would make the tree's shortcuts global.
    keys: isMac && commandRow(id)?.treeKeys !== undefined ? null : (commands.primaryKeys(id) ?? null),
    enabled: free.value && commands.available.includes(id),
    chosen: chosen(id, app.settings),
  });

  const isOffered = (id: CommandId): boolean => app.info?.host === 'electron' || commandRow(id)?.desktopOnly !== true;

  const menus = computed((): readonly PageMenu[] =>
    MENUS.map((name) => {
      const groups: readonly (readonly CommandId[])[] = [
        ...(name === 'view' ? [viewsOf(undefined).map(({ command }) => command)] : []),
        ...menuGroups(name),
      ];
      return {
        name,
        label: t(`workbench.menus.${name}`),
        groups: groups.map((group) => group.filter(isOffered).map(entry)),
      };
    }),
  );

  function run(command: string): void {
    // The Edit menu also works in the fields of a dialog.
    if (isEditCommand(command)) runEditCommand(command, isMac);
    else if (free.value) commands.run(command as CommandId);
  }

  /** Keeps the native menu bar up to date, once the host is known to be the desktop app. */
  function start(): void {
    backend().on('window.chosen', ({ command }) => run(command));
    const asText = computed(() => (app.info?.host === 'electron' ? JSON.stringify(menus.value) : null));
    watch(
      asText,
      (now) => {
        if (now !== null)
          void backend()
            .call('window.menus', { menus: [...menus.value] as PageMenu[] })
            .catch(() => undefined);
      },
      { immediate: true },
    );
  }

  return { menus, entry, run, start };
});
