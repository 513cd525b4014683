/** Copies the text of a znode as its editor would show it: decoded, with any unsaved edit, and with its secrets. */

import type { ZnodeCommandTarget } from '../../shared/view/base/commands.ts';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { isSecretZnode, maskHiddenSecrets } from '../../values/view/hidden-secrets.ts';

export function useCopyData(): (target: ZnodeCommandTarget) => Promise<void> {
  const { t } = useText();
  const toasts = useToastsStore();
  const copy = useCopyToClipboard();

  function reportCopy({ connectionId, path }: ZnodeCommandTarget, text: string, stored: string | undefined): void {
    const what = t(stored === undefined ? 'node.copyData.data' : 'node.copyData.edit', { path });
    const masked = maskHiddenSecrets(text, { isWholeValue: isSecretZnode(connectionId, path), path, stored });
    if (masked === text) return toasts.show(what, 'success', undefined, connectionId);

    const action = { label: t('node.copyData.masked'), run: () => void copy(masked, t('node.copyData.maskedDone')) };
    toasts.show(t('node.copyData.withSecrets', { what }), 'warning', action, connectionId);
  }

  return async (target) => {
    const { connectionId, path } = target;
    try {
      const { readZnodeText } = await import('./read-znode-text.ts');
      const { text, beforeEdit } = await readZnodeText(target);
      if (text) await copy(text, () => reportCopy(target, text, beforeEdit));
      else
        toasts.show(t(`node.copyData.${text === null ? 'binary' : 'none'}`, { path }), 'info', undefined, connectionId);
    } catch (error) {
      toasts.showError(t('node.copyData.failed', { path }), error, connectionId);
    }
  };
}
