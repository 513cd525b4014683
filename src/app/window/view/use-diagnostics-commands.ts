/**
 * Registers the commands that help with a bug report: showing the logs, copying the version details and checking for
 * updates. They exist only in the desktop app.
 */

import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';

export function useDiagnosticsCommands(): void {
  const { t } = useText();
  const app = useAppStore();
  const toasts = useToastsStore();
  const copy = useCopyToClipboard();
  const isDesktop = (): boolean => app.info?.host === 'electron';

  useCommandHandler(
    'showLogs',
    () => void app.showLogs().catch((thrown: unknown) => toasts.showError(t('command.showLogs'), thrown)),
    isDesktop,
  );
  useCommandHandler(
    'copyDetails',
    () =>
      void app.readDetails().then(
        (text) => text !== null && copy(text),
        (thrown: unknown) => toasts.showError(t('command.copyDetails'), thrown),
      ),
    isDesktop,
  );
  useCommandHandler(
    'checkForUpdates',
    () =>
      void app.checkForUpdates().then(
        () => toasts.show(t('settings.checkingForUpdates')),
        (thrown: unknown) => toasts.showError(t('command.checkForUpdates'), thrown),
      ),
    isDesktop,
  );
}
