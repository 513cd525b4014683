/** Handles the commands that zoom the desktop app's window. Their shortcuts belong to the native menu. */

import { WINDOW_DISPLAY_ACTIONS } from '../../shared/contract/window.ts';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import { getCommandLabelKey } from '../../shared/view/i18n/command-name.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';

export function useDisplayCommands(): void {
  const { t } = useText();
  const app = useAppStore();
  const toasts = useToastsStore();

  for (const action of WINDOW_DISPLAY_ACTIONS)
    useCommandHandler(
      action,
      () =>
        void app
          .changeDisplay(action)
          .catch((error: unknown) => toasts.showError(t(getCommandLabelKey(action)), error)),
      () => app.info?.host === 'electron',
    );
}
