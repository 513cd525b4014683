/**
 * Writes the audit log (AuditHelper, ZKAuditProvider, AuditEvent). Each applied transaction is logged with its
 * requester, as tab-separated `key=value` pairs in Apache's order.
 */

import { formatAcl, type Acl } from '../core/model/acl.ts';
import { isCreateMode } from '../core/model/create-mode.ts';
import { WireError } from '../core/model/errors.ts';
import { formatId } from '../core/model/zxid.ts';
import { nullableUstring } from '../core/wire/jute/codec.ts';
import { CreateRequest } from '../core/wire/operations/create.ts';
import { CreateTtlRequest } from '../core/wire/operations/create-ttl.ts';
import { DeleteRequest } from '../core/wire/operations/delete.ts';
import { MultiRequest } from '../core/wire/operations/multi.ts';
import { SetAclRequest } from '../core/wire/operations/set-acl.ts';
import { SetDataRequest } from '../core/wire/operations/set-data.ts';
import type { AccessControl } from './processors/auth/access-control.ts';
import { decodeBody } from './processors/prepare/prepare-context.ts';
import { Op, type Request } from './processors/request.ts';
import type { ApplyResult } from './tree/tree-reader.ts';
import type { TreeChange } from './tree/changes.ts';
import type { Transaction, TxnBody } from './txn/transaction.ts';

/** The destination of audit log lines. */
export interface AuditSink {
  /** @param failed Whether the line records a failed operation. */
  write(line: string, failed: boolean): void;
}

export interface AuditParts {
  readonly sink: AuditSink;
  readonly access: AccessControl;
  /** Returns the remote address of the connection with this key, or undefined if it is no longer known. */
  readonly addressOf: (connection: number) => string | undefined;
  /** The name of the user that runs the server process. */
  readonly serverUser: string;
}

type Outcome = 'success' | 'failure' | 'invoked';

interface Event {
  readonly session?: bigint;
  readonly user?: string;
  readonly ip?: string | undefined;
  readonly operation: string;
  readonly znode?: string | null;
  readonly mode?: string | undefined;
  readonly acl?: string;
}

/** The details of a request that appear in its audit log line. */
interface Deed {
  readonly operation: string;
  /** The path in the request, or null if the request has none. */
  readonly path: string | null;
  readonly mode?: string | undefined;
  readonly acl?: string;
}

const MODES = [
  'persistent',
  'ephemeral',
  'persistent_sequential',
  'ephemeral_sequential',
  'container',
  'persistent_with_ttl',
  'persistent_sequential_with_ttl',
];

export class AuditTrail {
  readonly #parts: AuditParts;

  constructor(parts: AuditParts) {
    this.#parts = parts;
  }

  /**
   * Logs a transaction that has been applied.
   *
   * @param request The request that is waiting for it on this server, or null if there is none.
   */
  applied(
    { header, body }: Transaction,
    request: Request | null,
    result: ApplyResult,
    changes: readonly TreeChange[],
  ): void {
    if (body.type === Op.closeSession) this.#ephemeralsGone(header.sessionId, body.paths, changes);
    if (request?.connection == null) return;
    if (body.type === Op.multi && result.type === Op.multi) this.#multi(request, body.parts, result.parts);
    else this.#one(request, body, result);
  }

  /** Logs that the server has started or has failed to start. */
  started(outcome: 'success' | 'failure' = 'success'): void {
    this.#write({ user: this.#parts.serverUser, operation: 'serverStart' }, outcome);
  }

  stopping(): void {
    this.#write({ user: this.#parts.serverUser, operation: 'serverStop' }, 'invoked');
  }

  #ephemeralsGone(session: bigint, named: readonly string[] | null, changes: readonly TreeChange[]): void {
    const gone = changes.filter(({ kind }) => kind === 'deleted').map(({ path }) => path);
    const deleted = new Set(gone);
    const event = { session, user: this.#parts.serverUser, operation: 'ephemeralZNodeDeletionOnSessionCloseOrExpire' };
    for (const znode of named ?? gone) this.#write({ ...event, znode }, deleted.has(znode) ? 'success' : 'failure');
    if (named !== null)
      for (const znode of gone.filter((path) => !named.includes(path))) this.#write({ ...event, znode }, 'success');
  }

  #one(request: Request, body: TxnBody, result: ApplyResult): void {
    const deed = deedOf(request);
    if (deed === null) return;
    const { operation, mode, acl } = deed;
    const failed = result.type === -1;
    const znode = failed || !('path' in body) ? deed.path : body.path;
    this.#write(
      { ...this.#asker(request), operation, znode, mode, ...(acl === undefined ? {} : { acl }) },
      failed ? 'failure' : 'success',
    );
  }

  /** Logs each operation of a successful multi. A failed multi is logged as a single failure. */
  #multi(request: Request, bodies: readonly TxnBody[], results: readonly ApplyResult[]): void {
    const asker = this.#asker(request);
    if (results.some(({ type }) => type === -1)) {
      this.#write({ ...asker, operation: 'multiOperation' }, 'failure');
      return;
    }
    const modes = modesIn(request);
    for (const body of bodies) {
      const operation = PARTS.get(body.type);
      if (operation === undefined || !('path' in body)) continue;
      this.#write(
        { ...asker, operation, znode: body.path, mode: operation === 'create' ? modes.get(body.path) : undefined },
        'success',
      );
    }
  }

  #asker(request: Request): Pick<Event, 'session' | 'user' | 'ip'> {
    const { access, addressOf } = this.#parts;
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

  #write({ session, user, ip, operation, znode, mode, acl }: Event, outcome: Outcome): void {
    const fields: [string, string | null | undefined][] = [
      ['session', session === undefined ? null : formatId(session)],
      ['user', user],
      ['ip', ip],
      ['operation', operation],
      ['znode', znode],
      ['znode_type', mode],
      ['acl', acl],
      ['result', outcome],
    ];
    const line = fields.flatMap(([name, value]) => (value == null ? [] : [`${name}=${oneLine(value)}`])).join('\t');
    this.#parts.sink.write(line, outcome === 'failure');
  }
}

/** Maps the opcodes that are audited inside a multi to their names in the log. */
const PARTS: ReadonlyMap<number, string> = new Map([
  [Op.create, 'create'],
  [Op.create2, 'create'],
  [Op.createContainer, 'create'],
  [Op.createTtl, 'create'],
  [Op.delete, 'delete'],
  [Op.setData, 'setData'],
]);

/**
 * Returns null for requests that are not audited. For a malformed create, delete or setData, it returns the fields that
 * could be decoded, as Apache's ByteBufferRequestRecord does.
 */
function deedOf(request: Request): Deed | null {
  const deed = ifReadable(() => readDeed(request));
  if (deed !== undefined) return deed;
  const operation = PARTS.get(request.type);
  if (operation === undefined) return null;
  return {
    operation,
    path: ifReadable(() => decodeBody(nullableUstring, request)) ?? null,
    mode: operation === 'create' ? MODES[0] : undefined,
  };
}

function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

function readDeed(request: Request): Deed | null {
  switch (request.type) {
    case Op.create:
    case Op.create2:
    case Op.createContainer:
    case Op.createTtl: {
      const { path, flags } =
        request.type === Op.createTtl ? decodeBody(CreateTtlRequest, request) : decodeBody(CreateRequest, request);
      return isCreateMode(flags) ? { operation: 'create', path, mode: MODES[flags] } : null;
    }
    case Op.delete:
      return { operation: 'delete', path: decodeBody(DeleteRequest, request).path };
    case Op.setData:
      return { operation: 'setData', path: decodeBody(SetDataRequest, request).path };
    case Op.setAcl: {
      const { path, acl } = decodeBody(SetAclRequest, request);
      return { operation: 'setAcl', path, acl: aclText(acl ?? []) };
    }
    case Op.multi:
      return { operation: 'multiOperation', path: null };
    case Op.reconfig:
      return { operation: 'reconfig', path: null };
    default:
      return null;
  }
}

/** ZKUtil.aclToString joins the entries without a separator. */
const aclText = (acl: readonly Acl[]): string => acl.map(formatAcl).join('');

/** The keys are the requested paths, so the final path of a sequential znode has no entry. */
function modesIn(request: Request): ReadonlyMap<string, string | undefined> {
  return new Map(
    decodeBody(MultiRequest, request).flatMap((op) =>
      'flags' in op.request ? [[op.request.path, MODES[op.request.flags]] as const] : [],
    ),
  );
}

const CONTROL = /[\u0000-\u001f\u007f-\u009f\u2028\u2029]/g;

/** Prevents log injection. Without escaping, a rejected path that contains a newline could forge a log line. */
function oneLine(text: string): string {
  return text.replace(CONTROL, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
