/**
 * Holds the editor state of one open znode: the value as it was read, the user's edit, and any newer value on the
 * server. Pure functions update this state after reads, edits and writes. An edit ends only when the user saves or
 * discards it. A read never overwrites an edit.
 */

import type { NodeReadResult, NodeWriteOutcome } from '../../contract/nodes.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import type { Stat } from '#core/model/stat.ts';
import type { LayeredValueEdit } from '#app/values/view/layered-value.ts';

export type ZnodeValueBytes = NodeReadResult['data'];

/** What a custom format's decode command returned for some stored bytes. After a failure, `data` is null. */
export interface ValueDecoding {
  readonly stored: ZnodeValueBytes;
  readonly data: ZnodeValueBytes;
  readonly failure: Failure | null;
}

/** The custom format through which the editor shows a znode. */
export interface EditorFormat {
  readonly id: string;
  readonly name: string;
  /** Changes with the decode command, and thereby makes the results obsolete. */
  readonly decoderKey: string;
  readonly decodings: readonly ValueDecoding[];
}

export interface NodeDraft {
  readonly data: ZnodeValueBytes;
  readonly within?: LayeredValueEdit | undefined;
  /** If this is set, `data` is decoded text. It must be encoded before a write, and must never be stored on disk. */
  readonly formatId?: string | undefined;
}

export interface NodeEditorState {
  readonly connectionId: string;
  readonly path: string;
  /** The value that is shown, or that the edit started from. It is null until the first read. */
  readonly base: NodeReadResult | null;
  /** Whether `base` is from the cache or from before the tab was hidden, and the read that checks it has not replied. */
  readonly isProvisional: boolean;
  /** Whether `base` is from the cache, and no read has confirmed it. It then cannot be the base of a save. */
  readonly isCached: boolean;
  /** The edited data, or null if it equals the base value. */
  readonly draft: NodeDraft | null;
  /** While there is a draft, this is the format that it was typed in. The server's values always hold stored bytes. */
  readonly format?: EditorFormat | undefined;
  /** Counts how often a format was switched off. The raw bytes may have been replaced by a save in that format. */
  readonly formatExits?: number;
  /** The ID of the format that the user chose for this tab, or null for none. By default, the path decides. */
  readonly chosenFormatId?: string | null | undefined;
  /** The value on the server, if it has changed since the edit started. */
  readonly theirs: NodeReadResult | null;
  /**
   * Whether the user has seen the newer server value (`theirs`) and has chosen to keep editing. If so, the banner about
   * the newer value is hidden, but a save still reports the conflict.
   */
  readonly theirsSeen: boolean;
  /** The server's value that made a save fail with a version conflict. */
  readonly conflict: NodeReadResult | null;
  /** Whether the znode was deleted after it was read. */
  readonly gone: boolean;
  /** The error of the last read, or null if it succeeded. */
  readonly failure: Failure | null;
  /** Set while the stat in `base` is from before a move, or from before a multi, which returns no stats. */
  readonly isMoved?: boolean;
  /** The number of times that a read has replaced the displayed data. The editor then clears its undo stack. */
  readonly refreshes: number;
}

export function createNodeEditorState(
  connectionId: string,
  path: string,
  cached: NodeReadResult | null = null,
): NodeEditorState {
  return {
    connectionId,
    path,
    base: cached,
    isProvisional: cached !== null,
    isCached: cached !== null,
    draft: null,
    theirs: null,
    theirsSeen: false,
    conflict: null,
    gone: false,
    failure: null,
    refreshes: 0,
  };
}

/** Returns the data that the editor shows: the draft if there is one, otherwise the value as it was read. */
export function getCurrentNodeData(doc: NodeEditorState): ZnodeValueBytes {
  return doc.draft === null ? (doc.base?.data ?? null) : doc.draft.data;
}

/** Returns the latest value from the server, which can be newer than the one that a draft is based on. */
export const getServerValue = (doc: NodeEditorState | null): NodeReadResult | null => doc?.theirs ?? doc?.base ?? null;

export const hasUnsavedData = (doc: NodeEditorState): boolean => doc.draft !== null;

/** Returns the error if the draft cannot be represented in the value's text encoding, otherwise null. */
export const getDraftEncodingError = (doc: NodeEditorState): LayeredValueEdit['unwritable'] =>
  doc.draft?.within?.unwritable ?? null;

/** Compares two values byte by byte. Null equals only null, not an empty value. */
export function isSameNodeData(a: Uint8Array | null, b: Uint8Array | null): boolean {
  if (a === null || b === null) return a === b;
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

/** Returns the stored bytes as the editor shows them, or undefined until its format has decoded them. */
export function findDecoding({ format }: NodeEditorState, stored: ZnodeValueBytes): ValueDecoding | undefined {
  // An empty value runs no command, but a save may have encoded some text as one, such as a message with only defaults.
  const known = format?.decodings.find((each) => isSameNodeData(each.stored, stored));
  return known ?? (format === undefined || !stored?.length ? { stored, data: stored, failure: null } : undefined);
}

/** Returns whether stored bytes hold this edited data. An encoder may return other bytes for the same text each time. */
export function holdsData(doc: NodeEditorState, stored: ZnodeValueBytes, data: ZnodeValueBytes): boolean {
  const decoding = findDecoding(doc, stored);
  return decoding?.failure === null && isSameNodeData(decoding.data, data);
}

/** Returns whether two stats refer to the same data write of the same znode. */
const isSameWrite = (a: Stat, b: Stat): boolean => a.mzxid === b.mzxid && a.czxid === b.czxid && a.ctime === b.ctime;

const CONFIRMED = { isProvisional: false, isCached: false } as const;

/** Marks the value of a tab that is shown again, because the znode was not followed while the tab was hidden. */
export const markProvisional = (doc: NodeEditorState): NodeEditorState =>
  doc.base === null ? doc : { ...doc, isProvisional: true };

/** Applies the result of a read. An unsaved edit is kept, and a newer server value is recorded in `theirs`. */
export function applyZnodeReadResult(doc: NodeEditorState, value: NodeReadResult): NodeEditorState {
  if (doc.isMoved === true) {
    // A moved znode has a new stat, so only its data shows whether another client has changed it.
    const base = doc.base !== null && isSameNodeData(doc.base.data, value.data) ? value : doc.base;
    return applyZnodeReadResult({ ...doc, base, isMoved: false }, value);
  }
  const next: NodeEditorState = { ...doc, ...CONFIRMED, failure: null, gone: false };
  if (doc.base === null) return resetToValue(next, value);
  // The server updates quota statistics without a transaction, so equal stats do not prove equal data.
  const changed = !isSameNodeData(doc.base.data, value.data);
  if (isSameWrite(doc.base.stat, value.stat) && !doc.gone && !changed)
    return { ...next, base: { ...value, data: doc.base.data }, theirs: null, conflict: null };
  if (doc.draft === null) {
    return { ...resetToValue(next, value), refreshes: doc.refreshes + (changed ? 1 : 0) };
  }
  // The server already has the edited data, so there is nothing left to save.
  if (holdsData(doc, value.data, doc.draft.data)) return resetToValue(next, value);
  const isKnownChange = doc.theirs !== null && isSameWrite(doc.theirs.stat, value.stat);
  return { ...next, isCached: doc.isCached, theirs: value, theirsSeen: isKnownChange && doc.theirsSeen };
}

/** Applies a failed read. If the error is NoNode and an earlier read had succeeded, the znode is marked as deleted. */
export function applyNodeReadFailure(doc: NodeEditorState, failure: Failure): NodeEditorState {
  if (failure.code !== 'NoNode' && failure.code !== 'NoAuth') return { ...doc, failure };
  // A cached value may not be the znode's last one. Without READ permission, no value can be kept current.
  const dropsBase = doc.draft === null && (doc.isCached || failure.code === 'NoAuth');
  if (dropsBase || doc.base === null) return { ...doc, ...CONFIRMED, base: null, gone: false, failure };
  const next = { ...doc, isProvisional: false };
  return failure.code === 'NoNode' ? markNodeDeleted(next) : { ...next, gone: false, failure };
}

/** Marks the znode as deleted. The last value that was read stays visible. */
export function markNodeDeleted(doc: NodeEditorState): NodeEditorState {
  return { ...doc, gone: true, theirs: null, conflict: null, failure: null };
}

const toDraft = ({ format }: NodeEditorState, draft: NodeDraft): NodeDraft =>
  format === undefined ? draft : { ...draft, formatId: format.id };

/** Applies the user's edit. If the data equals the base value again, the draft is dropped, unless `keepsDraft` is set. */
export function applyNodeEdit(
  doc: NodeEditorState,
  data: ZnodeValueBytes,
  within?: LayeredValueEdit,
  keepsDraft = false,
): NodeEditorState {
  if (doc.base === null) return doc;
  // The editor then shows raw bytes or an older value, and neither may become the text to encode.
  if (doc.draft === null && findDecoding(doc, doc.base.data)?.failure !== null) return doc;
  const edited = { ...doc, draft: toDraft(doc, { data, within }) };
  return keepsDraft ? edited : dropUnchangedDraft(edited);
}

export const dropUnchangedDraft = (doc: NodeEditorState): NodeEditorState =>
  doc.base && doc.draft && holdsData(doc, doc.base.data, doc.draft.data) ? revertNodeEdit(doc) : doc;

/** Bases a draft on the other client's value. This starts a new undo stack, because older text lacks their change. */
export function rebaseNodeEdit(
  doc: NodeEditorState,
  theirs: NodeReadResult,
  draft: NodeEditorState['draft'],
): NodeEditorState {
  const rebased = {
    ...resetToValue(doc, theirs),
    ...CONFIRMED,
    draft: draft && toDraft(doc, draft),
    refreshes: doc.refreshes + 1,
  };
  return dropUnchangedDraft(applyZnodeReadResult(rebased, doc.theirs ?? theirs));
}

/** Applies the outcome of a save. Changes typed during the save remain as a draft on top of the saved value. */
export function applyNodeWriteOutcome(
  doc: NodeEditorState,
  sent: ZnodeValueBytes,
  outcome: NodeWriteOutcome,
  keepsDraft = false,
): NodeEditorState {
  switch (outcome.kind) {
    case 'gone':
      return markNodeDeleted(doc);
    case 'conflict':
      // An earlier save of this draft may have succeeded although its reply was lost.
      if (doc.draft === null || holdsData(doc, outcome.current.data, doc.draft.data))
        return applyZnodeReadResult(doc, outcome.current);
      return { ...doc, theirs: outcome.current, theirsSeen: true, conflict: outcome.current };
    case 'written': {
      const base: NodeReadResult = { path: doc.path, data: sent, stat: outcome.stat, read: outcome.read };
      const newerDraft = doc.draft !== null && (keepsDraft || !holdsData(doc, sent, doc.draft.data)) ? doc.draft : null;
      return {
        ...doc,
        ...CONFIRMED,
        base,
        draft: newerDraft,
        theirs: null,
        theirsSeen: false,
        conflict: null,
        gone: false,
      };
    }
  }
}

/** Discards the edit, and shows the server's newer value if there is one, otherwise the base value. */
export function revertNodeEdit(doc: NodeEditorState): NodeEditorState {
  const value = doc.theirs ?? doc.base;
  if (doc.failure?.code === 'NoAuth' && value !== null)
    return { ...resetToValue(doc, value), ...CONFIRMED, base: null };
  // `refreshes` counts how often a newer server value has replaced the displayed data. Returning to the base value does
  // not count.
  return value === null
    ? doc
    : { ...resetToValue(doc, value), ...(doc.theirs && { isCached: false, refreshes: doc.refreshes + 1 }) };
}

function resetToValue(doc: NodeEditorState, value: NodeReadResult): NodeEditorState {
  return { ...doc, base: value, draft: null, theirs: null, theirsSeen: false, conflict: null };
}
