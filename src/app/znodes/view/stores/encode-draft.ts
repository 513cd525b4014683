/** Encodes the draft of a custom format for a save. */

import { decodeUtf8Strict } from '#core/base/utf8.ts';
import { flushPendingEdits } from '#app/shared/view/base/pending-edits.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { ApiError } from '#app/shared/view/api/api-client.ts';
import { toUiFailure } from '#app/shared/view/stores/backend.ts';
import { ask, askInDialog } from '#app/values/view/mask-questions.ts';
import { getDecoderKey, useCustomFormatsStore, type CustomFormat } from '#app/values/view/stores/custom-formats.ts';
import type { TabRef } from '#app/workbench/view/editor-groups.ts';
import { useZnodeEditRestrictions } from '../use-znode-edit-restrictions.ts';
import { addDecoding, applyFormat } from './decoded-doc.ts';
import type { EditorStates } from './editor-states.ts';
import {
  findDecoding,
  isSameNodeData,
  type NodeDraft,
  type NodeEditorState,
  type ZnodeValueBytes,
} from './node-doc.ts';
import { createNotSentError, findRefusal } from './saves.ts';

type Bytes = NonNullable<ZnodeValueBytes>;
export type OpenEditors = Pick<EditorStates<NodeEditorState, unknown>, 'doc' | 'change'>;

/** Lets the views say what the save is waiting for. */
function trackEncoding<T>({ connectionId, path }: TabRef, { name }: CustomFormat, running: Promise<T>): Promise<T> {
  const { encodings } = useCustomFormatsStore();
  const encoding = { connectionId, path, name };
  encodings.add(encoding);
  return running.finally(() => encodings.delete(encoding));
}

/**
 * Encodes a text and decodes the result again. If that gives another text, the user must accept the difference.
 *
 * @returns Null if the user has declined or cancelled.
 * @throws ApiError if a command fails or the result cannot be written.
 */
export async function encodeAndVerify(
  { connectionId, path }: TabRef,
  format: CustomFormat,
  edited: Bytes,
  signal?: AbortSignal,
): Promise<{ stored: Bytes; data: Bytes } | null> {
  const { t } = useText();
  const formats = useCustomFormatsStore();
  const { id, name } = format;

  const text = decodeUtf8Strict(edited);
  if (text === null) throw createNotSentError(t('value.faults.notText', { form: name }));

  let result: { stored: Bytes; data: Bytes };
  try {
    result = await trackEncoding({ connectionId, path }, format, formats.encode(id, path, text, signal));
  } catch (error) {
    if (signal?.aborted) return null;
    // Whatever happened to the command, no write was sent.
    throw new ApiError({ ...toUiFailure(error), retrySafe: true });
  }

  const { stored, data: decoded } = result;
  const { maxDataBytes } = useZnodeEditRestrictions(
    () => connectionId,
    () => path,
  ).value;
  if (signal?.aborted) return null;
  if (stored.length > maxDataBytes)
    throw createNotSentError(t('value.custom.tooLarge', { name, over: stored.length - maxDataBytes }));

  const isSame = isSameNodeData(decoded, edited);
  const question = { kind: 'formatDifference', connectionId, path, formatName: name, edited, decoded } as const;
  if (!isSame && !(await askInDialog((accept) => ({ ...question, accept }), signal))) return null;

  // The connection may have been lost while the commands ran.
  const refusal = findRefusal(connectionId);
  if (refusal !== null) throw refusal;
  return isSame ? { stored, data: edited } : result;
}

/** A decoder that has changed since the edit began may have another key than the applications that read the znode. */
async function confirmDecodesBase(doc: NodeEditorState | null, format: CustomFormat, signal?: AbortSignal) {
  const { t } = useText();
  const stored = doc?.base?.data;
  if (!doc || !stored || findDecoding(doc, stored)?.failure === null) return true;
  const { path } = doc;
  const decodes = await trackEncoding(
    doc,
    format,
    useCustomFormatsStore().decode(format.id, path, stored, signal),
  ).then(
    () => true,
    () => false,
  );
  if (signal?.aborted) return false;
  const params = { name: format.name, path };
  const texts = { title: t('value.custom.replace.title'), text: t('value.custom.replace.text', params) };
  return decodes || ask({ ...texts, confirm: t('review.saveAnyway'), cancel: t('review.back') }, signal);
}

/** Implements `toStoredData` for a draft with a format. It uses the format's current commands. */
export async function encodeDraft(
  nodes: OpenEditors,
  tab: TabRef,
  draft: NodeDraft,
  signal?: AbortSignal,
): Promise<{ data: ZnodeValueBytes } | null> {
  if (draft.data === null) return { data: null };

  const { t } = useText();
  const { connectionId, path } = tab;
  const getFormat = () => useCustomFormatsStore().get(connectionId, draft.formatId);
  const format = getFormat();
  const name = format?.name ?? nodes.doc(connectionId, path)?.format?.name ?? '';
  if (format === undefined) throw createNotSentError(t('value.custom.removed', { name }));
  if (format.encoder === null) throw createNotSentError(t('value.custom.noEncoder', { name }));

  nodes.change(connectionId, path, (doc) => applyFormat(doc, format));
  if (!(await confirmDecodesBase(nodes.doc(connectionId, path), format, signal))) return null;

  const result = await encodeAndVerify(tab, format, draft.data, signal);
  if (result === null) return null;
  if (JSON.stringify(getFormat()) !== JSON.stringify(format))
    throw createNotSentError(t('value.custom.changed', { name }));

  flushPendingEdits();
  nodes.change(connectionId, path, (doc) => {
    // The user has accepted the decoded text in place of the edit, so the save must end this draft.
    const isReplaced = result.data !== draft.data && doc.draft !== null && isSameNodeData(doc.draft.data, draft.data);
    const accepted = isReplaced ? { ...doc, draft: { data: result.data, formatId: format.id } } : doc;
    return addDecoding(accepted, getDecoderKey(format), { ...result, failure: null });
  });
  return { data: result.stored };
}
