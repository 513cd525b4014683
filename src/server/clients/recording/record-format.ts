/**
 * The compact form of a session's events. A record is a header followed by items, each of which has a text. A request's
 * first item is the request itself, and further items are its operations or watches. Writing a record allocates
 * nothing, and decodes no text.
 */

import { decodeUtf8 } from '#core/base/utf8.ts';
import { CreateMode, type CreateModeName } from '#core/model/create-mode.ts';
import { getErrorCodeName } from '#core/model/error-code.ts';
import {
  DISCONNECT_REASONS,
  WATCH_KINDS,
  type DisconnectReason,
  type RecordedOperation,
  type RecordedRequest,
  type SessionEventBody,
  type WatchKind,
} from '#core/model/session-timeline.ts';
import { getWatchEventName } from '#core/model/watch.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { getOperationName } from '#core/wire/operations.ts';

export const MAX_RECORD_BYTES = 8 * 1024;
const MAX_TEXT_BYTES = 2 * 1024;
const TRUNCATED_TEXT_BIT = 0x8000;

export const RecordKind = { request: 0, watchFired: 1, connected: 2, disconnected: 3, rejected: 4, gap: 5 } as const;
export type RecordKind = (typeof RecordKind)[keyof typeof RecordKind];

/** The offsets of the fields. */
const HEADER = { size: 0, seq: 2, atMs: 10, zxid: 18, ms: 26, kind: 30, flag: 31, omitted: 32, end: 36 } as const;
const ITEM = { code: 0, err: 4, watch: 5, mode: 6, version: 7, textBytes: 11, end: 13 } as const;
export const MAX_ITEM_BYTES = ITEM.end + MAX_TEXT_BYTES;

/** The value of `watch`, `mode`, `version` and the zxid if they do not apply. */
export const NONE = -1;
export const NO_RECORD_ZXID = -1n;
const NO_TEXT = new Uint8Array(0);

/** The fields of the next item. One instance is reused for all items. */
export class RecordItem {
  /** An opcode, the type of a watch event, or an index into DISCONNECT_REASONS. */
  code = 0;
  err = 0;
  /** An index into WATCH_KINDS. */
  watch = NONE;
  mode = NONE;
  version = NONE;
  /** The UTF-8 text is `text[textStart, textEnd)`. */
  text: Uint8Array = NO_TEXT;
  textStart = 0;
  textEnd = 0;

  reset(code: number, err = 0): this {
    this.code = code;
    this.err = err;
    this.watch = NONE;
    this.mode = NONE;
    this.version = NONE;
    return this.setText(NO_TEXT);
  }

  setText(text: Uint8Array, start = 0, end = text.length): this {
    this.text = text;
    this.textStart = start;
    this.textEnd = end;
    return this;
  }

  decodeText(): string {
    return decodeUtf8(this.text.subarray(this.textStart, this.textEnd));
  }
}

/** Writes one record at a time to the first MAX_RECORD_BYTES of a buffer. */
export class RecordWriter {
  readonly item = new RecordItem();
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #length = 0;
  #omitted = 0;

  constructor(buffer: ArrayBuffer) {
    this.#bytes = new Uint8Array(buffer);
    this.#view = new DataView(buffer);
  }

  /**
   * @param flag Whether a reply was lost, a watch event was denied, or a connection is a reconnect.
   * @param ms The duration of a request, or the timeout of a session.
   */
  begin(kind: RecordKind, flag = false, zxid = NO_RECORD_ZXID, ms = 0): void {
    const view = this.#view;
    view.setBigInt64(HEADER.zxid, zxid, true);
    view.setFloat32(HEADER.ms, ms, true);
    view.setUint8(HEADER.kind, kind);
    view.setUint8(HEADER.flag, flag ? 1 : 0);
    this.#length = HEADER.end;
    this.#omitted = 0;
  }

  /**
   * Appends `item`. Once an item does not fit, it and all later ones are only counted.
   *
   * @param reservedBytes The room to leave for a later call of `addReservedItem`.
   */
  addItem(reservedBytes = 0): void {
    const itemBytes = ITEM.end + Math.min(this.item.textEnd - this.item.textStart, MAX_TEXT_BYTES);
    if (this.#omitted > 0 || this.#length + itemBytes + reservedBytes > MAX_RECORD_BYTES) this.#omitted++;
    else this.addReservedItem();
  }

  /** Appends `item`, for which MAX_ITEM_BYTES must be left. */
  addReservedItem(): void {
    const { code, err, watch, mode, version, text, textStart, textEnd } = this.item;
    const view = this.#view;
    const bytes = this.#bytes;
    const at = this.#length;
    const textBytes = Math.min(textEnd - textStart, MAX_TEXT_BYTES);

    view.setInt32(at + ITEM.code, code, true);
    view.setInt8(at + ITEM.err, err);
    view.setInt8(at + ITEM.watch, watch);
    view.setInt8(at + ITEM.mode, mode);
    view.setInt32(at + ITEM.version, version, true);
    view.setUint16(
      at + ITEM.textBytes,
      textBytes < textEnd - textStart ? textBytes | TRUNCATED_TEXT_BIT : textBytes,
      true,
    );
    for (let i = 0; i < textBytes; i++) bytes[at + ITEM.end + i] = text[textStart + i] as number;
    this.#length = at + ITEM.end + textBytes;
  }

  /** Completes the record, and returns its size. */
  finish(seq: number, atMs: number): number {
    const view = this.#view;
    view.setUint16(HEADER.size, this.#length, true);
    view.setFloat64(HEADER.seq, seq, true);
    view.setFloat64(HEADER.atMs, atMs, true);
    view.setUint32(HEADER.omitted, this.#omitted, true);
    // The text is a view of a request, which also holds znode data.
    this.item.setText(NO_TEXT);
    return this.#length;
  }
}

export const readRecordSize = (view: DataView, at: number): number => view.getUint16(at + HEADER.size, true);
export const readRecordSeq = (view: DataView, at: number): number => view.getFloat64(at + HEADER.seq, true);
export const readRecordTime = (view: DataView, at: number): number => view.getFloat64(at + HEADER.atMs, true);

interface DecodedItem extends Pick<RecordItem, 'code' | 'err' | 'watch' | 'mode' | 'version'> {
  readonly text: string;
}

const MODE_NAMES = new Map(Object.entries(CreateMode).map(([name, mode]) => [mode as number, name as CreateModeName]));

export function decodeRecord(view: DataView, at: number): SessionEventBody {
  const [first, ...rest] = decodeItems(view, at) as [DecodedItem, ...DecodedItem[]];
  const flag = view.getUint8(at + HEADER.flag) === 1;
  const ms = view.getFloat32(at + HEADER.ms, true);
  const storedZxid = view.getBigInt64(at + HEADER.zxid, true);
  const zxid = storedZxid === NO_RECORD_ZXID ? null : storedZxid;

  switch (view.getUint8(at + HEADER.kind) as RecordKind) {
    case RecordKind.request: {
      const omitted = view.getUint32(at + HEADER.omitted, true);
      return {
        kind: 'request',
        ...toOperation(first),
        zxid,
        durationMs: Math.round(ms * 1_000) / 1_000,
        ...toRequestParts(first.code, rest),
        ...(omitted > 0 && { omitted }),
        ...(flag && { isReplyLost: true }),
      };
    }
    case RecordKind.watchFired: {
      const type = getWatchEventName(first.code);
      return { kind: 'watchFired', type, path: first.text, zxid, ...(flag && { isDenied: true }) };
    }
    case RecordKind.connected:
      return { kind: 'connected', address: first.text, timeoutMs: ms, isReconnect: flag };
    case RecordKind.disconnected:
      return { kind: 'disconnected', reason: DISCONNECT_REASONS[first.code] as DisconnectReason };
    case RecordKind.rejected:
      return { kind: 'rejected', address: first.text };
    case RecordKind.gap:
      return { kind: 'gap', reason: 'serverDown' };
  }
}

function decodeItems(view: DataView, recordAt: number): DecodedItem[] {
  const items: DecodedItem[] = [];
  const end = recordAt + readRecordSize(view, recordAt);
  for (let at = recordAt + HEADER.end; at < end;) {
    const storedBytes = view.getUint16(at + ITEM.textBytes, true);
    const textBytes = storedBytes & ~TRUNCATED_TEXT_BIT;
    const text = decodeUtf8(new Uint8Array(view.buffer, at + ITEM.end, textBytes));
    items.push({
      code: view.getInt32(at + ITEM.code, true),
      err: view.getInt8(at + ITEM.err),
      watch: view.getInt8(at + ITEM.watch),
      mode: view.getInt8(at + ITEM.mode),
      version: view.getInt32(at + ITEM.version, true),
      text: storedBytes === textBytes ? text : `${text}…`,
    });
    at += ITEM.end + textBytes;
  }
  return items;
}

const toOperation = ({ code, err, watch, mode, version, text }: DecodedItem): RecordedOperation => ({
  op: getOperationName(code),
  ...(text !== '' && { path: text }),
  ...(err !== 0 && { error: getErrorCodeName(err) }),
  ...(watch !== NONE && { watch: WATCH_KINDS[watch] as WatchKind }),
  ...(mode !== NONE && { mode: MODE_NAMES.get(mode) as CreateModeName }),
  ...(version !== NONE && { version }),
});

function toRequestParts(code: number, items: readonly DecodedItem[]): Pick<RecordedRequest, 'operations' | 'watches'> {
  if (code === OpCode.multi || code === OpCode.multiRead) return { operations: items.map(toOperation) };
  if (code !== OpCode.setWatches && code !== OpCode.setWatches2) return {};
  return { watches: items.map(({ watch, text }) => ({ kind: WATCH_KINDS[watch] as WatchKind, path: text })) };
}
