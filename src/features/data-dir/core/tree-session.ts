/**
 * Provides an in-process ZooKeeper session to an immutable tree, so that code written for a live ensemble can also read
 * data files. ACLs are not enforced, because the user already has the files. Writes fail with NotReadOnly.
 */

import { concatBytes } from '#core/base/bytes.ts';
import type { Clock } from '#core/base/clock.ts';
import type { Random } from '#core/base/random.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import type { Transport } from '#core/client/transport.ts';
import { encodeReplyFrame } from '#server/processors/reply/reply-frames.ts';
import type { DataTree } from '#server/tree/data-tree.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import type { LiveSubtreeRef } from '#core/transfer/api.ts';
import { encodeFrame, FrameDecoder, DEFAULT_JUTE_MAX_BUFFER } from '#core/wire/framing.ts';
import { ustringCodec } from '#core/wire/jute/codec.ts';
import { JuteReader } from '#core/wire/jute/jute-reader.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { OPERATIONS_BY_CODE } from '#core/wire/operations.ts';
import { MultiReadRequest } from '#core/wire/operations/multi.ts';
import { ConnectResponse, SESSION_PASSWORD_BYTES } from '#core/wire/records/connect.ts';
import { RequestHeader } from '#core/wire/records/headers.ts';
import { getZnodeKindFromEphemeralOwner } from './node-history.ts';
import type { ReplayedTree } from './replayed-tree.ts';

/** The in-process connection cannot fail, so the session never needs to time out. */
const SESSION_TIMEOUT_MS = 86_400_000;

export interface ReplayedTreeSessionDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly yieldToEventLoop: () => Promise<void>;
}

/**
 * Lets transfer jobs and searches read the subtree at `path` as if it were on a live server. The tree must not change
 * while a job or search is running.
 */
export function openReplayedTreeForJobs(
  name: string,
  { tree, jobSourceInfo }: ReplayedTree,
  path: string,
  { clock, random, yieldToEventLoop }: ReplayedTreeSessionDeps,
): LiveSubtreeRef {
  const transport = createTreeTransport(tree, yieldToEventLoop);
  return {
    kind: 'live',
    path,
    kinds: { kindOf: (at) => getZnodeKindFromEphemeralOwner(tree.summary(at)?.ephemeralOwner ?? 0n) },
    source: {
      name,
      ...jobSourceInfo,
      juteMaxBuffer: DEFAULT_JUTE_MAX_BUFFER,
      identities: [],
      open: () =>
        Promise.resolve(
          connectZooKeeper({
            connectString: 'files',
            sessionTimeoutMs: SESSION_TIMEOUT_MS,
            maxInFlight: 512,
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

function createTreeTransport(tree: DataTree, yieldToEventLoop: () => Promise<void>): Transport {
  return {
    connect(_address, events) {
      const decoder = new FrameDecoder();
      const replies: Uint8Array[] = [];
      let connected = false;
      let closed = false;
      const defer = (callback: () => void): void =>
        void yieldToEventLoop().then(() => (closed ? undefined : callback()));
      defer(() => events.onOpen());
      return {
        write: (bytes) =>
          decoder.push(bytes, (request) => {
            if (replies.push(connected ? handleRequest(tree, request).slice() : encodeConnectResponse()) === 1)
              defer(() => events.onData(concatBytes(replies.splice(0))));
            connected = true;
          }),
        close() {
          closed = true;
        },
      };
    },
  };
}

function encodeConnectResponse(): Uint8Array {
  const response = {
    protocolVersion: 0,
    timeoutMs: SESSION_TIMEOUT_MS,
    sessionId: 1n,
    password: new Uint8Array(SESSION_PASSWORD_BYTES),
    readOnly: false,
  };
  return encodeFrame((writer) => ConnectResponse.write(writer, response));
}

function handleRequest(tree: DataTree, request: Uint8Array): Uint8Array {
  const reader = new JuteReader(request);
  const { xid, type } = RequestHeader.read(reader);
  const body = executeRequest(tree, type, reader);
  return typeof body === 'number'
    ? encodeReplyFrame(xid, tree.lastZxid, body)
    : encodeReplyFrame(xid, tree.lastZxid, 0, OPERATIONS_BY_CODE.get(type)?.response ?? null, body);
}

const childrenOf = (tree: DataTree, path: string): object => ({ children: tree.children(path) });

/** For each opcode that reads one znode, a function that returns the reply's fields other than the Stat. */
const NODE_READS: Readonly<Record<number, (tree: DataTree, path: string) => object>> = {
  [OpCode.exists]: () => ({}),
  [OpCode.getData]: (tree, path) => ({ data: tree.node(path)?.data }),
  [OpCode.getAcl]: (tree, path) => ({ acl: tree.summary(path)?.acl }),
  [OpCode.getChildren]: childrenOf,
  [OpCode.getChildren2]: childrenOf,
  [OpCode.getAllChildrenNumber]: (tree, path) => ({ totalNumber: tree.allChildrenNumber(path) }),
};

function readNode(tree: DataTree, type: number, path: string): object | null {
  const stat = tree.stat(path);
  return stat === undefined ? null : { type, stat, ...NODE_READS[type]?.(tree, path) };
}

/**
 * Executes one request against the tree.
 *
 * @returns The response record, or an error code if the reply has no body.
 */
function executeRequest(tree: DataTree, type: number, reader: JuteReader): object | number {
  if (type in NODE_READS) return readNode(tree, type, ustringCodec.read(reader)) ?? ErrorCode.NoNode;
  switch (type) {
    case OpCode.multiRead:
      return MultiReadRequest.read(reader).map(
        (op) => readNode(tree, op.type, op.request.path) ?? { type: OpCode.error, err: ErrorCode.NoNode },
      );
    case OpCode.sync:
      return { path: ustringCodec.read(reader) };
    case OpCode.getEphemerals:
      return { ephemerals: [] };
    case OpCode.whoAmI:
      return { clientInfo: [] };
    case OpCode.ping:
    case OpCode.auth:
    case OpCode.removeWatches:
    case OpCode.closeSession:
      return ErrorCode.Ok;
    default:
      return OPERATIONS_BY_CODE.get(type)?.writes === true ? ErrorCode.NotReadOnly : ErrorCode.Unimplemented;
  }
}
