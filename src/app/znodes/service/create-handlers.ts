/** Creates znodes for the UI. They inherit their parent's ACL by default, and History can undo them. */

import { prefixMessage } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { clientMessages } from '#core/messages/client.ts';
import { serviceMessages } from '#core/messages/service.ts';
import type { CommandParams, CommandResult } from '../../shared/contract/contract.ts';
import type { NodeCreatePlan } from '../contract/nodes.ts';
import { hasMaskedDigest, type Id } from '#core/model/acl.ts';
import { type CreateMode, isSequentialMode, isTtlMode, MAX_TTL_MS } from '#core/model/create-mode.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError, UsageError } from '#core/model/errors.ts';
import { listConfirmedSessionIdentities } from '#core/model/acl-rights.ts';
import { inheritAcl } from '#core/model/inherited-acl.ts';
import { describeInvalidCreatePath, getParentPath } from '#core/model/znode-path.ts';
import {
  getSessionIdentities,
  toIdentitiesReply,
  type SessionIdentityLookupDeps,
} from '../../connections/service/identities.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import { getServerZxidAndTimeOfReply } from '../../connections/service/read-info.ts';
import type { CommandHandlersFor } from '../../shared/service/context.ts';
import {
  readNearestAncestor,
  createUnknownAclError,
  type NearestAncestor,
} from '../../shared/service/znodes/ancestors.ts';
import type { NodeAndParentAcls } from '../../shared/service/znodes/create-with-parents.ts';
import type { ChangeWriter } from '../../writes/service/change-writer.ts';
import { CREATE_MODES } from '../../writes/service/change.ts';
import { toWriteSession } from '../../writes/service/session.ts';

type CreateParams = CommandParams<'node.create'>;

interface CreateDeps {
  readonly connections: ConnectionsService;
  readonly identityDeps: SessionIdentityLookupDeps;
  readonly writer: ChangeWriter;
}

export function createNodeHandlers(deps: CreateDeps): CommandHandlersFor<'node.create' | 'node.createPlan'> {
  return {
    'node.create': (params, { signal }) => createNode(deps, params, signal),
    'node.createPlan': (params, { signal }) => planCreate(deps, params, signal),
  };
}

async function planCreate(
  deps: CreateDeps,
  { connectionId, parent, deleted }: CommandParams<'node.createPlan'>,
  signal: CancelSignal,
): Promise<NodeCreatePlan> {
  const connection = deps.connections.get(connectionId);
  const { path, acl, missing } = await readNearestAncestor(connection.client, parent, signal);
  const identities = await getSessionIdentities(deps.identityDeps, connection);
  const lastKnown = deleted === undefined ? undefined : connection.notes.acls.get(deleted);
  const previousParents = missing.flatMap((each) => {
    const known = connection.notes.acls.get(each);
    return known === undefined ? [] : [{ path: each, acl: [...known.acl] }];
  });
  return {
    ancestor: path,
    ancestorAcl: acl && [...acl],
    missing: [...missing],
    identities: toIdentitiesReply(identities),
    lastKnown: lastKnown === undefined ? null : { ...lastKnown, acl: [...lastKnown.acl] },
    ...(deleted === undefined ? {} : { previousParents }),
  };
}

/**
 * @throws UsageError BadPath, BadTtl or MaskedAcl.
 * @throws KeeperError, such as NoNode if a parent is missing and creating parents was not requested.
 */
async function createNode(
  deps: CreateDeps,
  params: CreateParams,
  signal: CancelSignal,
): Promise<CommandResult<'node.create'>> {
  const { path, kind, data } = params;
  const mode = CREATE_MODES[kind];
  const problem = path === '/' ? serviceMessages.rootExists() : describeInvalidCreatePath(path, isSequentialMode(mode));
  if (problem !== null) throw new UsageError('BadPath', prefixMessage(path, problem));
  const options = { mode, ...toTtlOption(mode, params.ttlMs) };
  if (params.acl !== null && hasMaskedDigest(params.acl)) {
    throw new UsageError('MaskedAcl', serviceMessages.maskedDigests());
  }

  const connection = deps.connections.get(params.connectionId);
  const { client } = connection;
  // The path of a sequential znode may end with a slash. Append a digit, as the server will, before taking the parent.
  const ancestor = await readNearestAncestor(client, getParentPath(`${path}0`) ?? '/', signal);
  if (ancestor.missing.length > 0 && !params.parents) throw new KeeperError(ErrorCode.NoNode, path);
  const identities = needsIdentities(params, ancestor)
    ? await getSessionIdentities(deps.identityDeps, connection)
    : { own: [], reported: null };
  const choose = (nearest: NearestAncestor) => chooseAcls(params, nearest, listConfirmedSessionIdentities(identities));
  const { previousParents } = params;
  const { reply, recovered, ...created } = await deps.writer.create(
    toWriteSession(connection),
    { znode: { path, data, ...options }, ancestor, acls: choose(ancestor), chooseAcls: choose, previousParents },
    { signal, identities },
  );
  return { ...created, read: getServerZxidAndTimeOfReply(reply), ...(recovered && { recovered }) };
}

/**
 * Whether the create needs the session's identities. Looking them up may send a four-letter command, which is slow if
 * the server does not reply. So the lookup is skipped where possible.
 */
function needsIdentities({ acl }: CreateParams, ancestor: NearestAncestor): boolean {
  if (ancestor.missing.length > 0) return true;
  return acl === null ? hasMaskedDigest(ancestor.acl ?? []) : acl.some(({ id }) => id.scheme === 'auth');
}

function chooseAcls(params: CreateParams, ancestor: NearestAncestor, identities: readonly Id[]): NodeAndParentAcls {
  const inherited = inheritAcl(ancestor.acl, identities);
  const acl = params.acl ?? (inherited.kind === 'known' ? inherited.acl : null);
  if (acl === null) throw createUnknownAclError(ancestor.path);
  if (ancestor.missing.length === 0) return { acl, parentAcl: acl };
  if (inherited.kind === 'known') return { acl, parentAcl: inherited.acl };
  if (inherited.fallback === null || params.acceptParentFallback !== true) throw createUnknownAclError(ancestor.path);
  return { acl, parentAcl: inherited.fallback };
}

function toTtlOption(mode: CreateMode, ttlMs: bigint | null): { ttlMs?: bigint } {
  if (!isTtlMode(mode)) return {};
  if (ttlMs === null || ttlMs < 1n || ttlMs > MAX_TTL_MS) {
    throw new UsageError('BadTtl', clientMessages.ttlOutOfRange({ max: String(MAX_TTL_MS) }));
  }
  return { ttlMs };
}
