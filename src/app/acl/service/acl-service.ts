/** Reads and sets ACLs, and reports which permissions they grant to the current session. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { CommandParams, CommandResult } from '../../shared/contract/contract.ts';
import { getEffectivePermissions } from '#core/model/acl-rights.ts';
import { hasMaskedDigest, type Acl } from '#core/model/acl.ts';
import type { Stat } from '#core/model/stat.ts';
import type { ReplyInfo } from '#core/client/api.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import { getServerZxidAndTimeOfReply } from '../../connections/service/read-info.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '../../shared/service/context.ts';
import { catchConflict, toSaveOptions } from '../../znodes/service/read-write.ts';
import { computeDigestId } from '../../shared/service/znodes/digest.ts';
import { getSessionIdentities, type SessionIdentityLookupDeps } from '../../connections/service/identities.ts';
import { cacheNodeAcl } from '../../znodes/service/remember-acl.ts';
import type { ChangeWriter, WriteOptions } from '../../writes/service/change-writer.ts';
import { getWrittenState } from '../../writes/service/change.ts';
import { toWriteSession } from '../../writes/service/session.ts';

type AclValue = CommandResult<'acl.read'>;

/**
 * Reads the ACL of a znode and computes the session's permissions on it.
 *
 * @throws KeeperError NoNode, or NoAuth if the session has neither READ nor ADMIN permission.
 */
export async function readAclWithRights(
  deps: SessionIdentityLookupDeps,
  connection: ActiveEnsembleConnection,
  path: string,
  signal: CancelSignal,
  client = connection.client,
): Promise<AclValue> {
  const { acl, stat, reply } = await client.getACL(path, { signal });
  cacheNodeAcl(connection, path, acl, stat);
  return toAclValue(deps, connection, path, { acl, stat, reply });
}

async function toAclValue(
  deps: SessionIdentityLookupDeps,
  connection: ActiveEnsembleConnection,
  path: string,
  { acl, stat, reply }: { readonly acl: readonly Acl[]; readonly stat: Stat; readonly reply: ReplyInfo },
): Promise<AclValue> {
  const identities = await getSessionIdentities(deps, connection);
  const rights = getEffectivePermissions(acl, identities);
  return {
    path,
    acl: acl.map(({ perms, id }) => ({ perms, id: { ...id } })),
    stat,
    rights,
    identities: identities.reported?.map(({ scheme, id }) => `${scheme}:${id}`) ?? null,
    // The server hides digest hashes only from sessions without ADMIN permission. With ADMIN, an id that looks hidden
    // is the real id.
    masked: rights.admin !== true && hasMaskedDigest(acl),
    read: getServerZxidAndTimeOfReply(reply),
  };
}

/**
 * Sets the ACL of a znode if its aversion is still the one that the user saw.
 *
 * @throws UsageError MaskedAcl if the ACL contains masked digest ids.
 * @throws KeeperError such as InvalidAcl or NoAuth, or a transient connection error.
 */
async function writeAcl(
  deps: SessionIdentityLookupDeps,
  connection: ActiveEnsembleConnection,
  writer: ChangeWriter,
  { path, acl, aversion, shown }: CommandParams<'acl.write'>,
  options: WriteOptions,
): Promise<CommandResult<'acl.write'>> {
  const operations = [{ action: 'setAcl', path, acl, expected: { ...shown, version: aversion } }] as const;
  const identities = await getSessionIdentities(deps, connection);
  const write = async () => {
    const applied = await writer.apply(toWriteSession(connection), { operations }, { ...options, identities });
    // The server expands `auth` entries and removes duplicates, but the new ACL may deny this session access.
    const stored = await connection.client.getACL(path).catch(() => ({ acl, ...getWrittenState(applied) }));
    return { kind: 'written', value: await toAclValue(deps, connection, path, stored) } as const;
  };
  return catchConflict(write(), () => readAclWithRights(deps, connection, path, options.signal));
}

/** Creates the handlers for `acl.write` and `acl.digest`. The sources service handles `acl.read`. */
export function createAclHandlers(
  connections: ConnectionsService,
  deps: SessionIdentityLookupDeps,
  writer: ChangeWriter,
  emit: ServiceEventEmitFn,
): CommandHandlersFor<'acl.write' | 'acl.digest'> {
  return {
    'acl.write': (params, { signal }) =>
      writeAcl(deps, connections.get(params.connectionId), writer, params, toSaveOptions(emit, params, signal)),
    'acl.digest': async ({ user, password }) => ({ id: await computeDigestId(deps.hash, user, password) }),
  };
}
