/**
 * Performs one write to one znode and classifies its outcome. Every write is conditional on the version and the
 * identity of the znode that was read. After a lost reply, the znode must be read again before anything else is sent
 * for it.
 */

import { statIfShown } from '../../client/presence.ts';
import { ErrorCode } from '../../model/error-code.ts';
import { CancelledError, ConnectionLostError, KeeperError, ZooError } from '../../model/errors.ts';
import type { Acl } from '../../model/acl.ts';
import type { Stat } from '../../model/stat.ts';
import { isPassing, isWeather, type Endpoint } from '../endpoint.ts';
import type { ItemAction, ItemReason } from '../api.ts';
import { modeOf, type NodeRecord } from '../record.ts';
import { WOULD_EXPOSE } from './acl-rules.ts';

/** The version that disables the server's version check. It is used when the session cannot read a znode's stat. */
export const ANY_VERSION = -1;

export interface AclWrite {
  readonly value: readonly Acl[];
  readonly aversion: number;
}

/** A write to one znode. */
export type Act =
  | { readonly kind: 'create'; readonly want: NodeRecord; readonly acl: readonly Acl[] }
  | {
      readonly kind: 'change';
      readonly data: { readonly value: Uint8Array | null; readonly version: number } | null;
      readonly acl: AclWrite | null;
      /** The current ACL would expose the new data, so the data is sent only after the ACL has been set. */
      readonly aclFirst?: boolean;
    }
  | { readonly kind: 'remove'; readonly version: number };

/**
 * The outcome of a write. `again` means that the result is unknown or that another client interfered. `ends` means that
 * the job cannot continue.
 */
export type Outcome =
  | {
      readonly kind: 'done';
      readonly reason: ItemReason | null;
      readonly message: string | null;
      readonly created?: Stat;
    }
  | {
      readonly kind: 'refused';
      readonly action: ItemAction;
      readonly reason: ItemReason;
      readonly message: string | null;
      readonly blocks: boolean;
      readonly partial?: boolean;
    }
  /** `partial` is set if one of the two requests of a change has succeeded. */
  | { readonly kind: 'again'; readonly error: ZooError; readonly partial?: boolean }
  | { readonly kind: 'ends'; readonly error: unknown };

export const DONE: Outcome = { kind: 'done', reason: null, message: null };

/** Builds the stat of a new znode when only its creation zxid is known. Pass 0 if even that is unknown. */
export function buildCreatedStat(zxid: bigint): Stat {
  const counters = { version: 0, cversion: 0, aversion: 0, dataLength: 0, numChildren: 0 };
  return { czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: 0n, mtime: 0n, ephemeralOwner: 0n, ...counters };
}

export const createdAs = (stat: Stat): Outcome => ({ kind: 'done', reason: null, message: null, created: stat });

/**
 * Sends a write without waiting for a connection, so that requests keep their call order. Never rejects.
 *
 * The server can check only a version (PrepRequestProcessor.checkAndIncVersion), and a recreated znode starts at
 * version 0 again. Minutes can pass between reading and writing a znode, for example while a job is paused. So the
 * czxid is checked just before the write, which narrows the race to the time between two requests. If the session
 * cannot read the stat, only the version is checked.
 *
 * @param czxid The czxid that the znode must have. Null if the job created the znode or cannot read its stat.
 */
export function perform(endpoint: Endpoint, path: string, act: Act, czxid: bigint | null): Promise<Outcome> {
  if (act.kind === 'create') return create(endpoint, path, act.want, act.acl);
  if (czxid === null) return act.kind === 'remove' ? remove(endpoint, path, act.version) : change(endpoint, path, act);
  return ifItIs(endpoint, path, act, czxid);
}

async function ifItIs(
  endpoint: Endpoint,
  path: string,
  act: Exclude<Act, { kind: 'create' }>,
  czxid: bigint,
): Promise<Outcome> {
  const removes = act.kind === 'remove';
  try {
    const stat = await endpoint.now('read', (client) => statIfShown(client, path));
    if (stat === null) return removes ? DONE : { kind: 'again', error: new KeeperError(ErrorCode.NoNode, path) };
    if (stat !== undefined && stat.czxid !== czxid) {
      return removes
        ? left('changed', 'it was deleted and made anew meanwhile')
        : { kind: 'again', error: new KeeperError(ErrorCode.BadVersion, path) };
    }
  } catch (error) {
    const outcome = outcomeOf(error);
    // Only the check was lost. The write itself was never sent, so it is safe to retry.
    return outcome.kind === 'again' && isWeather(error)
      ? { kind: 'again', error: new ConnectionLostError(error.message, false) }
      : outcome;
  }
  return removes ? remove(endpoint, path, act.version) : change(endpoint, path, act);
}

async function create(endpoint: Endpoint, path: string, want: NodeRecord, acl: readonly Acl[]): Promise<Outcome> {
  const options = { mode: modeOf(want.kind), acl, ...(want.ttlMs === null ? {} : { ttlMs: want.ttlMs }) };
  try {
    return createdAs((await endpoint.now('write', (client) => client.create(path, want.data, options))).stat);
  } catch (error) {
    // Another client created the znode first, so decide again based on its state.
    if (isAnswer(error, ErrorCode.NodeExists)) return { kind: 'again', error };
    if (isAnswer(error, ErrorCode.NoNode)) return { ...refused('NoNode', 'its parent is not there'), blocks: true };
    const outcome = outcomeOf(error);
    return outcome.kind === 'refused' ? { ...outcome, blocks: true } : outcome;
  }
}

async function remove(endpoint: Endpoint, path: string, version: number): Promise<Outcome> {
  try {
    await endpoint.now('write', (client) => client.delete(path, version));
    return DONE;
  } catch (error) {
    // The znode is already gone, which is the desired result.
    if (isAnswer(error, ErrorCode.NoNode)) return DONE;
    if (isAnswer(error, ErrorCode.NotEmpty))
      return left('hasChildren', 'it has children that were left, or that came meanwhile');
    if (isAnswer(error, ErrorCode.BadVersion)) return left('changed', 'it was changed meanwhile');
    return outcomeOf(error);
  }
}

/** Sets the data and then the ACL, in that order, because the new ACL may revoke the permission to set the data. */
async function change(endpoint: Endpoint, path: string, act: Extract<Act, { kind: 'change' }>): Promise<Outcome> {
  const { data, acl } = act;
  const setData = async (): Promise<Outcome> => {
    if (data === null) return DONE;
    await endpoint.now('write', (client) => client.setData(path, data.value, data.version));
    return DONE;
  };
  const setAcl = async (): Promise<Outcome> => {
    if (acl === null) return DONE;
    await endpoint.now('write', (client) => client.setACL(path, acl.value, acl.aversion));
    return DONE;
  };
  if (act.aclFirst === true) {
    const aclOutcome = await setAcl().catch(changeOutcome);
    if (aclOutcome.kind === 'refused') return refused(WOULD_EXPOSE.reason, WOULD_EXPOSE.message);
    return aclOutcome.kind === 'done' ? markPartial(await setData().catch(changeOutcome)) : aclOutcome;
  }
  const [dataEnd, aclEnd] = await Promise.all([setData().catch(changeOutcome), setAcl().catch(changeOutcome)]);
  const worst =
    [dataEnd, aclEnd].find(({ kind }) => kind === 'ends') ?? [dataEnd, aclEnd].find(({ kind }) => kind === 'again');
  const isPartial = data !== null && acl !== null && (dataEnd.kind === 'done' || aclEnd.kind === 'done');
  // A version conflict on one request must not hide that the other request's reply was lost.
  const lost = [dataEnd, aclEnd].find((outcome) => outcome.kind === 'again' && isWeather(outcome.error));
  if (worst?.kind === 'ends') return worst;
  if (worst !== undefined) return isPartial ? markPartial(lost ?? worst) : (lost ?? worst);
  // The old ACL forbade setting the data, but the new one may allow it.
  if (dataEnd.kind === 'refused' && acl !== null && aclEnd.kind === 'done') {
    return markPartial(await setData().catch(changeOutcome));
  }
  if (dataEnd.kind === 'refused') return dataEnd;
  if (aclEnd.kind !== 'refused') return DONE;
  return data === null ? aclEnd : { kind: 'done', reason: 'aclNotSet', message: aclEnd.message };
}

function markPartial(outcome: Outcome): Outcome {
  return outcome.kind === 'again' || outcome.kind === 'refused' ? { ...outcome, partial: true } : outcome;
}

function changeOutcome(error: unknown): Outcome {
  if (isAnswer(error, ErrorCode.BadVersion) || isAnswer(error, ErrorCode.NoNode)) return { kind: 'again', error };
  return outcomeOf(error);
}

const left = (reason: ItemReason, message: string): Outcome => ({
  kind: 'refused',
  action: 'leave',
  reason,
  message,
  blocks: false,
});

const refused = (reason: ItemReason, message: string): Extract<Outcome, { kind: 'refused' }> => ({
  kind: 'refused',
  action: 'fail',
  reason,
  message,
  blocks: false,
});

/** Every later request would fail with these errors too, so they end the job. */
const ENDS = new Set<string>(['AuthFailed', 'SessionClosedRequireSaslAuth']);

/** Converts an error to the outcome of a write. */
export function outcomeOf(error: unknown): Outcome {
  if (!(error instanceof ZooError) || error instanceof CancelledError || ENDS.has(error.code))
    return { kind: 'ends', error };
  if (isPassing(error)) return { kind: 'again', error };
  if (error instanceof KeeperError) return refused(error.code, error.message);
  if (error.code === 'RequestTooLarge') return refused('tooBig', error.message);
  if (error.code === 'BadPath' || error.code === 'BadTtl') return refused(error.code, error.message);
  return { kind: 'ends', error };
}

function isAnswer(error: unknown, number: number): error is KeeperError {
  return error instanceof KeeperError && error.number === number;
}

/**
 * Returns the size of the largest request that a write sends. A server closes the connection if a request exceeds its
 * jute.maxbuffer.
 *
 * @param path The absolute path, including the chroot.
 */
export function requestBytes(path: string, act: Act): number {
  const header = 8 + 4 + utf8Length(path);
  if (act.kind === 'create') {
    return header + 4 + (act.want.data?.length ?? 0) + aclBytes(act.acl) + 4 + (act.want.kind === 'ttl' ? 8 : 0);
  }
  if (act.kind === 'remove') return header + 4;
  const data = act.data === null ? 0 : header + 4 + (act.data.value?.length ?? 0) + 4;
  return Math.max(data, act.acl === null ? 0 : header + aclBytes(act.acl.value) + 4);
}

function aclBytes(acl: readonly Acl[]): number {
  return acl.reduce((sum, { id }) => sum + 12 + utf8Length(id.scheme) + utf8Length(id.id), 4);
}

function utf8Length(text: string): number {
  let bytes = 0;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    // A surrogate pair takes four bytes, so each half counts as two.
    bytes += unit < 0x80 ? 1 : unit < 0x800 || (unit >= 0xd800 && unit <= 0xdfff) ? 2 : 3;
  }
  return bytes;
}
