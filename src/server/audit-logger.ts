/**
 * Writes the audit log (AuditHelper, ZKAuditProvider, AuditEvent). Each applied transaction is logged with its
 * requester, as tab-separated `key=value` pairs in Apache's order.
 */

import { formatAcl, type Acl } from '../core/model/acl.ts';
import { isCreateMode } from '../core/model/create-mode.ts';
import { WireError } from '../core/model/errors.ts';
import { formatHexId } from '../core/model/zxid.ts';
import { nullableUstringCodec } from '../core/wire/jute/codec.ts';
import { OpCode } from '../core/wire/op-code.ts';
import { CreateRequest } from '../core/wire/operations/create.ts';
import { CreateTtlRequest } from '../core/wire/operations/create-ttl.ts';
import { DeleteRequest } from '../core/wire/operations/delete.ts';
import { MultiRequest } from '../core/wire/operations/multi.ts';
import { SetAclRequest } from '../core/wire/operations/set-acl.ts';
import { SetDataRequest } from '../core/wire/operations/set-data.ts';
import type { AccessControl } from './processors/auth/access-control.ts';
import { decodeRequestBody } from './processors/prepare/prepare-context.ts';
import type { ServerRequest } from './processors/server-request.ts';
import type { TxnApplyResult } from './tree/tree-reader.ts';
import type { TreeChange } from './tree/tree-change.ts';
import type { Transaction, TxnBody } from './txn/transaction.ts';

/** The destination of audit log lines. */
export interface AuditSink {
  /**
   * Writes one audit log line.
   *
   * @param failed Whether the line records a failed operation.
   */
  write(line: string, failed: boolean): void;
}

export interface AuditDeps {
  readonly sink: AuditSink;
  readonly access: AccessControl;
  /** Returns the remote address of the connection with this key, or undefined if it is no longer known. */
  readonly addressOf: (connection: number) => string | undefined;
  /** The name of the user that runs the server process. */
  readonly serverUser: string;
}

type AuditResult = 'success' | 'failure' | 'invoked';

interface AuditEvent {
  readonly session?: bigint;
  readonly user?: string;
  readonly ip?: string | undefined;
  readonly operation: string;
  readonly znode?: string | null;
  readonly mode?: string | undefined;
  readonly acl?: string;
}

/** The details of a request that appear in its audit log line. */
interface AuditedAction {
  readonly operation: string;
  /** The path in the request, or null if the request has none. */
  readonly path: string | null;
  readonly mode?: string | undefined;
  readonly acl?: string;
}

const CREATE_MODE_NAMES = [
  'persistent',
  'ephemeral',
  'persistent_sequential',
  'ephemeral_sequential',
  'container',
  'persistent_with_ttl',
  'persistent_sequential_with_ttl',
];

export class AuditLogger {
  readonly #deps: AuditDeps;

  constructor(deps: AuditDeps) {
    this.#deps = deps;
  }

  /**
   * Logs a transaction that has been applied.
   *
   * @param request The request that caused the transaction, or null if no request on this server is waiting for it.
   */
  logTransaction(
    { header, body }: Transaction,
    request: ServerRequest | null,
    result: TxnApplyResult,
    changes: readonly TreeChange[],
  ): void {
    if (body.type === OpCode.closeSession) this.#logEphemeralDeletions(header.sessionId, body.paths, changes);
    if (request?.connection == null) return;
    if (body.type === OpCode.multi && result.type === OpCode.multi) this.#logMulti(request, body.parts, result.parts);
    else this.#logSingle(request, body, result);
  }

  /** Logs that the server has started or has failed to start. */
  logServerStart(outcome: 'success' | 'failure' = 'success'): void {
    this.#write({ user: this.#deps.serverUser, operation: 'serverStart' }, outcome);
  }

  logServerStop(): void {
    this.#write({ user: this.#deps.serverUser, operation: 'serverStop' }, 'invoked');
  }

  #logEphemeralDeletions(session: bigint, listedPaths: readonly string[] | null, changes: readonly TreeChange[]): void {
    const deletedPaths = changes.filter(({ kind }) => kind === 'deleted').map(({ path }) => path);
    const deleted = new Set(deletedPaths);
    const event = { session, user: this.#deps.serverUser, operation: 'ephemeralZNodeDeletionOnSessionCloseOrExpire' };
    for (const znode of listedPaths ?? deletedPaths)
      this.#write({ ...event, znode }, deleted.has(znode) ? 'success' : 'failure');
    if (listedPaths !== null)
      for (const znode of deletedPaths.filter((path) => !listedPaths.includes(path)))
        this.#write({ ...event, znode }, 'success');
  }

  #logSingle(request: ServerRequest, body: TxnBody, result: TxnApplyResult): void {
    const action = toAuditedAction(request);
    if (action === null) return;
    const { operation, mode, acl } = action;
    const failed = result.type === OpCode.error;
    const znode = failed || !('path' in body) ? action.path : body.path;
    this.#write(
      { ...this.#describeRequester(request), operation, znode, mode, ...(acl === undefined ? {} : { acl }) },
      failed ? 'failure' : 'success',
    );
  }

  /** Logs each operation of a successful multi. A failed multi is logged as a single failure. */
  #logMulti(request: ServerRequest, bodies: readonly TxnBody[], results: readonly TxnApplyResult[]): void {
    const requester = this.#describeRequester(request);
    if (results.some(({ type }) => type === OpCode.error)) {
      this.#write({ ...requester, operation: 'multiOperation' }, 'failure');
      return;
    }
    const modes = mapCreateModesByPath(request);
    for (const body of bodies) {
      const operation = AUDITED_MULTI_OPS.get(body.type);
      if (operation === undefined || !('path' in body)) continue;
      this.#write(
        { ...requester, operation, znode: body.path, mode: operation === 'create' ? modes.get(body.path) : undefined },
        'success',
      );
    }
  }

  #describeRequester(request: ServerRequest): Pick<AuditEvent, 'session' | 'user' | 'ip'> {
    const { access, addressOf } = this.#deps;
    const users = request.identities
      .map((id) => access.userName(id))
      .filter((name) => name.trim() !== '')
      .join(',');
    return {
      session: request.sessionId,
      ...(users === '' ? {} : { user: users }),
      ip: request.connection === null ? undefined : addressOf(request.connection),
    };
  }

  #write({ session, user, ip, operation, znode, mode, acl }: AuditEvent, outcome: AuditResult): void {
    const fields: [string, string | null | undefined][] = [
      ['session', session === undefined ? null : formatHexId(session)],
      ['user', user],
      ['ip', ip],
      ['operation', operation],
      ['znode', znode],
      ['znode_type', mode],
      ['acl', acl],
      ['result', outcome],
    ];
    const line = fields
      .flatMap(([name, value]) => (value == null ? [] : [`${name}=${escapeControlCharacters(value)}`]))
      .join('\t');
    this.#deps.sink.write(line, outcome === 'failure');
  }
}

/** Maps the opcodes that are audited inside a multi to their names in the log. */
const AUDITED_MULTI_OPS: ReadonlyMap<number, string> = new Map([
  [OpCode.create, 'create'],
  [OpCode.create2, 'create'],
  [OpCode.createContainer, 'create'],
  [OpCode.createTtl, 'create'],
  [OpCode.delete, 'delete'],
  [OpCode.setData, 'setData'],
]);

/**
 * Extracts the fields that the audit log needs from a request. Returns null if the request type is not audited. For a
 * malformed create, delete or setData, it returns the fields that could be decoded, as Apache's ByteBufferRequestRecord
 * does.
 */
function toAuditedAction(request: ServerRequest): AuditedAction | null {
  const action = tryDecode(() => decodeAction(request));
  if (action !== undefined) return action;
  const operation = AUDITED_MULTI_OPS.get(request.type);
  if (operation === undefined) return null;
  return {
    operation,
    path: tryDecode(() => decodeRequestBody(nullableUstringCodec, request)) ?? null,
    mode: operation === 'create' ? CREATE_MODE_NAMES[0] : undefined,
  };
}

function tryDecode<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

function decodeAction(request: ServerRequest): AuditedAction | null {
  switch (request.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTtl: {
      const { path, flags } =
        request.type === OpCode.createTtl
          ? decodeRequestBody(CreateTtlRequest, request)
          : decodeRequestBody(CreateRequest, request);
      return isCreateMode(flags) ? { operation: 'create', path, mode: CREATE_MODE_NAMES[flags] } : null;
    }
    case OpCode.delete:
      return { operation: 'delete', path: decodeRequestBody(DeleteRequest, request).path };
    case OpCode.setData:
      return { operation: 'setData', path: decodeRequestBody(SetDataRequest, request).path };
    case OpCode.setAcl: {
      const { path, acl } = decodeRequestBody(SetAclRequest, request);
      return { operation: 'setAcl', path, acl: formatAclList(acl ?? []) };
    }
    case OpCode.multi:
      return { operation: 'multiOperation', path: null };
    case OpCode.reconfig:
      return { operation: 'reconfig', path: null };
    default:
      return null;
  }
}

/** Formats an ACL like Apache's ZKUtil.aclToString, which puts no separator between the entries. */
const formatAclList = (acl: readonly Acl[]): string => acl.map(formatAcl).join('');

/**
 * Returns the name of the create mode for each path that a multi creates. The keys are the paths in the request. So a
 * sequential znode cannot be looked up by its final path, which includes the sequence number.
 */
function mapCreateModesByPath(request: ServerRequest): ReadonlyMap<string, string | undefined> {
  return new Map(
    decodeRequestBody(MultiRequest, request).flatMap((op) =>
      'flags' in op.request ? [[op.request.path, CREATE_MODE_NAMES[op.request.flags]] as const] : [],
    ),
  );
}

const CONTROL_CHARACTERS = /[\u0000-\u001f\u007f-\u009f\u2028\u2029]/g;

/**
 * Escapes control characters to prevent log injection. Otherwise a rejected path that contains a newline could forge a
 * log line.
 */
function escapeControlCharacters(text: string): string {
  return text.replace(CONTROL_CHARACTERS, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
