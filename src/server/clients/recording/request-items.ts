/**
 * Writes the items of a request's record. It steps through the encoded request instead of using the codecs, so that it
 * decodes no text, and never copies data or an ACL.
 */

import { encodeUtf8 } from '#core/base/utf8.ts';
import { isCreateMode, isSequentialMode } from '#core/model/create-mode.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { WireError } from '#core/model/errors.ts';
import { WATCH_KINDS } from '#core/model/session-timeline.ts';
import { AddWatchMode } from '#core/model/watch.ts';
import { JuteReader } from '#core/wire/jute/jute-reader.ts';
import { OpCode } from '#core/wire/op-code.ts';
import type { MultiResult } from '#core/wire/operations/multi.ts';
import type { EncodedReply } from '../../processors/reply/final-request-processor.ts';
import type { ServerRequest } from '../../processors/server-request.ts';
import { MAX_ITEM_BYTES, NONE, type RecordItem, type RecordWriter } from './record-format.ts';

const DATA_WATCH = WATCH_KINDS.indexOf('data');
const EXISTS_WATCH = WATCH_KINDS.indexOf('exists');
const CHILD_WATCH = WATCH_KINDS.indexOf('children');
const PERSISTENT_WATCH = WATCH_KINDS.indexOf('persistent');
const RECURSIVE_WATCH = WATCH_KINDS.indexOf('persistentRecursive');

/** The lists of a setWatches2 request, in order. A setWatches request ends after the third. */
const RESTORED_WATCHES = [DATA_WATCH, EXISTS_WATCH, CHILD_WATCH, PERSISTENT_WATCH, RECURSIVE_WATCH];
const INT_BYTES = 4;
const LONG_BYTES = 8;

export type RequestToRecord = Pick<ServerRequest, 'type' | 'body'>;
export type ReplyToRecord = Pick<EncodedReply, 'zxid' | 'err' | 'body'>;

/** Writes the items, and returns whether the request failed, by the rule of `isFailedRequest`. */
export function writeRequestItems(
  writer: RecordWriter,
  { type, body }: RequestToRecord,
  reply: ReplyToRecord,
): boolean {
  const reader = new JuteReader(body);
  if (type === OpCode.multi || type === OpCode.multiRead) return writeMulti(writer, type, reader, body, reply);

  const item = writer.item.reset(type, reply.err);
  try {
    readOperation(item, reader, body, reply.body);
  } catch (error) {
    ignoreMalformedRequest(error);
  }
  writer.addReservedItem();

  if (type === OpCode.setWatches || type === OpCode.setWatches2) writeRestoredWatches(writer, reader, body);
  return reply.err !== 0 && !(type === OpCode.exists && reply.err === ErrorCode.NoNode);
}

/** The reply to a malformed request already has an error, and the record keeps what could be read. */
function ignoreMalformedRequest(error: unknown): void {
  if (!(error instanceof WireError)) throw error;
}

const getResultError = (result: MultiResult | undefined): number => (result?.type === OpCode.error ? result.err : 0);

function writeMulti(
  writer: RecordWriter,
  type: number,
  reader: JuteReader,
  body: Uint8Array,
  reply: ReplyToRecord,
): boolean {
  const results = (reply.body ?? []) as readonly MultiResult[];
  const failedAt = results.findIndex((result) => getResultError(result) !== 0);
  const isAtomic = type === OpCode.multi;
  writer.item.reset(type, isAtomic && reply.err === 0 ? getResultError(results[failedAt]) : reply.err);
  writer.addReservedItem();

  try {
    for (let at = 0; ; at++) {
      const code = reader.int();
      if (reader.bool()) break;
      reader.skip(INT_BYTES);
      // The operations after the one that failed report RuntimeInconsistency, which only means that they did not run.
      const item = writer.item.reset(code, isAtomic && at !== failedAt ? 0 : getResultError(results[at]));
      readOperation(item, reader, body, results[at]);
      // A multiRead ignores the watch flag.
      item.watch = NONE;
      if (at === failedAt) writer.addReservedItem();
      else writer.addItem(at < failedAt ? MAX_ITEM_BYTES : 0);
    }
  } catch (error) {
    ignoreMalformedRequest(error);
  }
  return reply.err !== 0 || failedAt !== -1;
}

function writeRestoredWatches(writer: RecordWriter, reader: JuteReader, body: Uint8Array): void {
  try {
    reader.skip(LONG_BYTES);
    for (const watch of RESTORED_WATCHES) {
      for (let left = reader.remaining === 0 ? 0 : reader.int(); left > 0; left--) {
        readPath(writer.item.reset(0), reader, body);
        writer.item.watch = watch;
        writer.addItem();
      }
    }
  } catch (error) {
    ignoreMalformedRequest(error);
  }
}

/** Reads the request of the operation `item.code` into `item`. Operations without a path are left unread. */
function readOperation(item: RecordItem, reader: JuteReader, body: Uint8Array, result: unknown): void {
  switch (item.code) {
    case OpCode.getData:
    case OpCode.exists:
    case OpCode.getChildren:
    case OpCode.getChildren2:
      readPath(item, reader, body);
      if (reader.bool()) item.watch = getWatchSetByRead(item);
      return;
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTtl:
      readPath(item, reader, body);
      readCreateMode(item, reader, result);
      return;
    case OpCode.delete:
    case OpCode.check:
    case OpCode.setData:
    case OpCode.setAcl:
      readPath(item, reader, body);
      if (item.code === OpCode.setData) skipBuffer(reader);
      if (item.code === OpCode.setAcl) skipAcl(reader);
      item.version = reader.int();
      return;
    case OpCode.addWatch:
      readPath(item, reader, body);
      if (item.err === 0) item.watch = reader.int() === AddWatchMode.PERSISTENT ? PERSISTENT_WATCH : RECURSIVE_WATCH;
      return;
    case OpCode.getAcl:
    case OpCode.sync:
    case OpCode.checkWatches:
    case OpCode.removeWatches:
    case OpCode.getEphemerals:
    case OpCode.getAllChildrenNumber:
      readPath(item, reader, body);
  }
}

/** A read that fails sets no watch, except `exists` of a missing znode. */
function getWatchSetByRead({ code, err }: RecordItem): number {
  if (err === 0) return code === OpCode.getData || code === OpCode.exists ? DATA_WATCH : CHILD_WATCH;
  return code === OpCode.exists && err === ErrorCode.NoNode ? EXISTS_WATCH : NONE;
}

function readCreateMode(item: RecordItem, reader: JuteReader, result: unknown): void {
  skipBuffer(reader);
  skipAcl(reader);
  const mode = reader.int();
  if (item.code === OpCode.createTtl) reader.skip(LONG_BYTES);
  if (!isCreateMode(mode)) return;

  item.mode = mode;
  const createdPath = (result as { readonly path?: string } | undefined)?.path;
  if (isSequentialMode(mode) && createdPath !== undefined) item.setText(encodeUtf8(createdPath));
}

function readPath(item: RecordItem, reader: JuteReader, body: Uint8Array): void {
  const length = skipBuffer(reader);
  item.setText(body, reader.offset - length, reader.offset);
}

/** Skips a buffer or a string, and returns its length. */
function skipBuffer(reader: JuteReader): number {
  const length = Math.max(0, reader.int());
  reader.skip(length);
  return length;
}

function skipAcl(reader: JuteReader): void {
  for (let left = reader.int(); left > 0; left--) {
    reader.skip(INT_BYTES);
    skipBuffer(reader);
    skipBuffer(reader);
  }
}
