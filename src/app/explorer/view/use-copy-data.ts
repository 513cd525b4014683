/** Copies the text of a znode as its editor would show it: decoded, with any unsaved edit, and with its secrets. */

import { decodeValueAsText } from '#core/values/value-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import type { ZnodeCommandTarget } from '../../shared/view/base/commands.ts';
import { flushPendingEdits } from '../../shared/view/base/pending-edits.ts';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { getBackend } from '../../shared/view/stores/backend.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { isSecretZnode, maskHiddenSecrets } from '../../values/view/hidden-secrets.ts';
import { decodeWithPreferredLayers } from '../../values/view/layered-value.ts';
import { useCustomFormatsStore } from '../../values/view/stores/custom-formats.ts';
import { loadValueViewPreference } from '../../values/view/stores/value-view-preferences.ts';
import { findDecoding } from '../../znodes/view/stores/node-doc.ts';
import { useNodeStore } from '../../znodes/view/stores/node.ts';

/** Removes compression and encodings. Returns null for a binary value. */
function toText({ connectionId, path }: ZnodeCommandTarget, data: Uint8Array | null): string | null {
  if (data === null || data.length === 0) return '';
  const { layers } = loadValueViewPreference(useConnectionsStore().byId.get(connectionId)?.profileId ?? '', path);
  return decodeValueAsText(decodeWithPreferredLayers(data, layers).bytes, { layers: [] }).text;
}

interface ZnodeText {
  readonly text: string | null;
  /** Set for an unsaved edit: the text on which it is based, whose secrets the edit may have renamed. */
  readonly beforeEdit?: string;
}

/** @throws ApiError if the znode cannot be read, or its custom format fails. */
async function readText(target: ZnodeCommandTarget): Promise<ZnodeText> {
  const { connectionId, path } = target;
  flushPendingEdits();
  const doc = useNodeStore().doc(connectionId, path);
  if (doc?.draft) {
    const stored = findDecoding(doc, doc.base?.data ?? null)?.data ?? null;
    return {
      text: toText(target, doc.draft.within?.bytes ?? doc.draft.data),
      beforeEdit: toText(target, stored) ?? '',
    };
  }

  const formats = useCustomFormatsStore();
  const [{ data }] = await Promise.all([getBackend().call('node.read', { connectionId, path }), formats.whenLoaded()]);
  const format = formats.find(connectionId, path, doc?.chosenFormatId);
  const decoded = format && data?.length ? await formats.decode(format.id, path, data) : data;
  return { text: toText(target, decoded) };
}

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
      const { text, beforeEdit } = await readText(target);
      if (text) await copy(text, () => reportCopy(target, text, beforeEdit));
      else
        toasts.show(t(`node.copyData.${text === null ? 'binary' : 'none'}`, { path }), 'info', undefined, connectionId);
    } catch (error) {
      toasts.showError(t('node.copyData.failed', { path }), error, connectionId);
    }
  };
}
