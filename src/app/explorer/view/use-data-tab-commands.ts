/** Handles the commands for the Data tab's menu, its edit buttons and the controls in its footer. */

import type { MenuAction } from '../../shared/view/components/base/menu-item.ts';
import { useCommandHandler, useMenuCommands } from '../../shared/view/components/base/use-command-handler.ts';
import { VALUE_VIEW_MODES } from '../../values/view/view-mode.ts';
import { useInspectorPreferencesStore } from './stores/inspector-preferences.ts';
import { DATA_MENU_COMMANDS } from './use-data-tab-menu.ts';
import type { DataTabModel } from './use-data-tab-model.ts';

const LAYOUTS = ['stored', 'formatted', 'decoded', 'table'] as const;

export function useDataTabCommands(getModel: () => DataTabModel, listEditActions: () => readonly MenuAction[]): void {
  const isLoaded = (): boolean => getModel().doc.base !== null;

  useMenuCommands(DATA_MENU_COMMANDS, () => (isLoaded() ? getModel().menu : []));
  useMenuCommands(['showDiff', 'revertEdits'], listEditActions);
  useCommandHandler('toggleWrapping', useInspectorPreferencesStore().toggleWrapping);
  useCommandHandler(
    'toggleSecrets',
    () => (getModel().secrets.revealed.value = getModel().secrets.hidden.value),
    () => getModel().secrets.present.value,
  );

  for (const mode of VALUE_VIEW_MODES)
    useCommandHandler(
      `showAs.${mode}`,
      () => getModel().setMode(mode),
      () => isLoaded() && getModel().encodingError === null,
    );
  for (const layout of LAYOUTS)
    useCommandHandler(
      `layout.${layout}`,
      () => (getModel().layout = layout),
      () => getModel().layouts.includes(layout),
    );
}
