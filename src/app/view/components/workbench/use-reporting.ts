/**
 * Registers the commands that help with a bug report: showing the logs and copying the version details. They exist only
 * in the desktop app.
 */

import { useText } from '../../i18n/use-text.ts';
import { useAppStore } from '../../stores/app.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { useCommand } from '../base/use-command.ts';

export function useReporting(): void {
  const { t } = useText();
  const app = useAppStore();
  const toasts = useToastsStore();
  const isDesktop = (): boolean => app.info?.host === 'electron';

  useCommand(
    'showLogs',
    () => void app.showLogs().catch((thrown: unknown) => toasts.fail(t('command.showLogs'), thrown)),
    isDesktop,
  );
  useCommand(
    'copyDetails',
    () =>
      void app.copyDetails().then(
        () => toasts.say(t('common.copied')),
        (thrown: unknown) => toasts.fail(t('command.copyDetails'), thrown),
      ),
    isDesktop,
  );
}
