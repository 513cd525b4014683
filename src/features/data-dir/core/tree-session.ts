/**
 * Provides an in-process ZooKeeper session to an immutable tree, so that code written for a live ensemble can also read
 * data files. ACLs are not enforced, because the user already has the files. Writes fail with NotReadOnly.
 */

import { concatBytes } from '../../../core/base/bytes.ts';
import type { Clock } from '../../../core/base/clock.ts';
import type { Random } from '../../../core/base/random.ts';
import { connectZooKeeper } from '../../../core/client/connect-zookeeper.ts';
import type { Transport } from '../../../core/client/transport.ts';
import { replyFrame } from '../../../server/processors/reply/reply-frames.ts';
import type { DataTree } from '../../../server/tree/data-tree.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import type { LiveSide } from '../../../core/transfer/api.ts';
import { encodeFrame, FrameDecoder, JUTE_MAX_BUFFER_DEFAULT } from '../../../core/wire/framing.ts';
import { ustring } from '../../../core/wire/jute/codec.ts';
import { JuteReader } from '../../../core/wire/jute/jute-reader.ts';
import { Op, OPERATIONS } from '../../../core/wire/operations.ts';
import { MultiReadRequest } from '../../../core/wire/operations/multi.ts';
import { ConnectResponse, PASSWORD_BYTES } from '../../../core/wire/records/connect.ts';
import { RequestHeader } from '../../../core/wire/records/headers.ts';
import { kindOfOwner } from './life.ts';
import type { PastTree } from './past-tree.ts';

/** The in-process connection cannot fail, so the session never needs to time out. */
const SESSION_TIMEOUT_MS = 86_400_000;

export interface TreeSessionParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly breathe: () => Promise<void>;
}

/** Exposes the subtree at `path` as a source for jobs and searches. The tree must not change while they run. */
export function treeSide(
  name: string,
  { tree, atMs }: PastTree,
  path: string,
  { clock, random, breathe }: TreeSessionParts,
): LiveSide {
  const transport = treeTransport(tree, breathe);
  return {
    kind: 'live',
    path,
    kinds: { kindOf: (at) => kindOfOwner(tree.summary(at)?.ephemeralOwner ?? 0n) },
    source: {
      name,
      asOfMs: atMs,
      requestBytesMax: JUTE_MAX_BUFFER_DEFAULT,
      identities: [],
      open: () =>
        Promise.resolve(
          connectZooKeeper({
            connectString: 'files',
            sessionTimeoutMs: SESSION_TIMEOUT_MS,
            inFlightMax: 512,
            knownServer: { product: 'zookeeper', version: '3.9' },
            transport,
            clock,
            random,
          }),
        ),
      close: (client) => client.close(),
    },
  };
}

function treeTransport(tree: DataTree, breathe: () => Promise<void>): Transport {
  return {
    connect(_address, events) {
      const decoder = new FrameDecoder();
      const replies: Uint8Array[] = [];
      let greeted = false;
      let closed = false;
      const soon = (tell: () => void): void => void breathe().then(() => (closed ? undefined : tell()));
      soon(() => events.onOpen());
      return {
        write: (bytes) =>
          decoder.push(bytes, (request) => {
            if (replies.push(greeted ? replyTo(tree, request).slice() : greeting()) === 1)
              soon(() => events.onData(concatBytes(replies.splice(0))));
            greeted = true;
          }),
        close() {
          closed = true;
        },
      };
    },
  };
}

function greeting(): Uint8Array {
  const response = {
    protocolVersion: 0,
    timeoutMs: SESSION_TIMEOUT_MS,
    sessionId: 1n,
    password: new Uint8Array(PASSWORD_BYTES),
    readOnly: false,
  };
  return encodeFrame((writer) => ConnectResponse.write(writer, response));
}

function replyTo(tree: DataTree, request: Uint8Array): Uint8Array {
  const reader = new JuteReader(request);
  const { xid, type } = RequestHeader.read(reader);
  const body = read(tree, type, reader);
  return typeof body === 'number'
    ? replyFrame(xid, tree.lastZxid, body)
    : replyFrame(xid, tree.lastZxid, 0, OPERATIONS.get(type)?.response ?? null, body);
}

const childrenOf = (tree: DataTree, path: string): object => ({ children: tree.children(path) });

/** The fields that each single-znode read returns in addition to the Stat. */
const NODE_READS: Readonly<Record<number, (tree: DataTree, path: string) => object>> = {
  [Op.exists]: () => ({}),
  [Op.getData]: (tree, path) => ({ data: tree.node(path)?.data }),
  [Op.getAcl]: (tree, path) => ({ acl: tree.summary(path)?.acl }),
  [Op.getChildren]: childrenOf,
  [Op.getChildren2]: childrenOf,
  [Op.getAllChildrenNumber]: (tree, path) => ({ totalNumber: tree.allChildrenNumber(path) }),
};

function readNode(tree: DataTree, type: number, path: string): object | null {
  const stat = tree.stat(path);
  return stat === undefined ? null : { type, stat, ...NODE_READS[type]?.(tree, path) };
}

/** @returns The response record, or an error code if the reply has no body. */
function read(tree: DataTree, type: number, reader: JuteReader): object | number {
  if (type in NODE_READS) return readNode(tree, type, ustring.read(reader)) ?? ErrorCode.NoNode;
  switch (type) {
    case Op.multiRead:
      return MultiReadRequest.read(reader).map(
        (op) => readNode(tree, op.type, op.request.path) ?? { type: Op.error, err: ErrorCode.NoNode },
      );
    case Op.sync:
      return { path: ustring.read(reader) };
    case Op.getEphemerals:
      return { ephemerals: [] };
    case Op.whoAmI:
      return { clientInfo: [] };
    case Op.ping:
    case Op.auth:
    case Op.removeWatches:
    case Op.closeSession:
      return ErrorCode.Ok;
    default:
      return OPERATIONS.get(type)?.writes === true ? ErrorCode.NotReadOnly : ErrorCode.Unimplemented;
  }
}
