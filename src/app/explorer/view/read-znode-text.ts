/** Reads the text of a znode as its editor would show it. It has the decoders, so it loads on first use. */

import { decodeValueAsText } from '#core/values/value-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import type { ZnodeCommandTarget } from '../../shared/view/base/commands.ts';
import { flushPendingEdits } from '../../shared/view/base/pending-edits.ts';
import { getBackend } from '../../shared/view/stores/backend.ts';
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
export async function readZnodeText(target: ZnodeCommandTarget): Promise<ZnodeText> {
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
