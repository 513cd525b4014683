/** Creates znodes for the UI. They inherit their parent's ACL by default, and History can undo them. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { Params, Result } from '../../contract/contract.ts';
import type { CreatePlan } from '../../contract/nodes.ts';
import { isMasked, type Id } from '../../../core/model/acl.ts';
import { asCommand } from '../../../core/model/as-command.ts';
import { CreateMode, isEphemeral, isSequential, isTtl, TTL_MS_MAX } from '../../../core/model/create-mode.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import { KeeperError, UsageError } from '../../../core/model/errors.ts';
import { listCertainIdentities } from '../../../core/model/acl-rights.ts';
import { inheritAcl } from '../../../core/model/inherited-acl.ts';
import { createPathProblem, parentPath } from '../../../core/model/zpath.ts';
import { identitiesOf, type IdentityParts } from '../acl/identities.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import { readInfoOf } from '../connections/read-info.ts';
import type { HandlersOf } from '../context.ts';
import type { Journal } from '../history/journal.ts';
import { recordCreates } from '../history/record-creates.ts';
import type { Ports } from '../ports.ts';
import { readNearestAncestor, unknownAclError, type NearestAncestor } from './ancestors.ts';
import { createWithParents, type ChosenAcls, type CreateContext } from './create-with-parents.ts';

type CreateParams = Params<'node.create'>;

interface CreateDeps {
  readonly ports: Pick<Ports, 'clock' | 'transfer'>;
  readonly connections: ConnectionsService;
  readonly identityParts: IdentityParts;
  readonly journal: Journal;
}

const MODES: Readonly<Record<CreateParams['kind'], CreateMode>> = {
  persistent: CreateMode.PERSISTENT,
  ephemeral: CreateMode.EPHEMERAL,
  persistentSequential: CreateMode.PERSISTENT_SEQUENTIAL,
  ephemeralSequential: CreateMode.EPHEMERAL_SEQUENTIAL,
  container: CreateMode.CONTAINER,
  ttl: CreateMode.PERSISTENT_WITH_TTL,
  ttlSequential: CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL,
};

export function createNodeHandlers(deps: CreateDeps): HandlersOf<'node.create' | 'node.createPlan'> {
  return {
    'node.create': (params, { signal }) => createNode(deps, params, signal),
    'node.createPlan': (params, { signal }) => planCreate(deps, params, signal),
  };
}

async function planCreate(
  deps: CreateDeps,
  { connectionId, parent, deleted }: Params<'node.createPlan'>,
  signal: CancelSignal,
): Promise<CreatePlan> {
  const connection = deps.connections.get(connectionId);
  const { path, acl, missing } = await readNearestAncestor(connection.client, parent, signal);
  const { own, reported } = await identitiesOf(deps.identityParts, connection);
  const lastKnown = deleted === undefined ? undefined : connection.notes.acls.get(deleted);
  const previousParents = missing.flatMap((each) => {
    const known = connection.notes.acls.get(each);
    return known === undefined ? [] : [{ path: each, acl: [...known.acl] }];
  });
  return {
    ancestor: path,
    ancestorAcl: acl && [...acl],
    missing: [...missing],
    identities: { own: [...own], reported: reported && [...reported] },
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
): Promise<Result<'node.create'>> {
  const { path, kind, data } = params;
  const mode = MODES[kind];
  const problem = path === '/' ? 'the root is always there' : createPathProblem(path, isSequential(mode));
  if (problem !== null) throw new UsageError('BadPath', `${path}: ${problem}`);
  const options = { mode, ...ttlOption(mode, params.ttlMs) };
  if (params.acl !== null && isMasked(params.acl)) {
    throw new UsageError('MaskedAcl', 'the ACL holds masked digest ids (user:x): saving it would lock those users out');
  }

  const connection = deps.connections.get(params.connectionId);
  const { client, feed, profile } = connection;
  // A sequential path may end with a slash, because the server appends the name.
  const ancestor = await readNearestAncestor(client, parentPath(`${path}0`) ?? '/', signal);
  if (ancestor.missing.length > 0 && !params.parents) throw new KeeperError(ErrorCode.NoNode, path);
  const identities = needsIdentities(params, ancestor)
    ? listCertainIdentities(await identitiesOf(deps.identityParts, connection))
    : [];
  const acls = chooseAcls(params, ancestor, identities);

  const createdParents: string[] = [];
  const context: CreateContext = {
    client,
    signal,
    identities,
    clock: deps.ports.clock,
    chooseAcls: (nearer) => chooseAcls(params, nearer, identities),
    previousParents: params.previousParents,
    onParentCreated(parent) {
      feed.addWrite('create', parent.path, parent.reply, 'missing parent');
      createdParents.push(parent.path);
    },
  };
  const created = await recordCreates(
    { journal: deps.journal, tools: deps.ports.transfer.tools },
    { ensemble: profile.name, profileId: profile.id, path },
    (recorder) => createWithParents({ ...context, recorder }, { path, data, ...options }, ancestor, acls),
  );
  const command = asCommand.create(path, data, { ...options, acl: created.acl, parents: createdParents.length > 0 });
  feed.addWrite('create', created.path, created.reply, kind, command);
  if (isEphemeral(mode)) connection.notes.ephemerals.set(created.path, true);
  const { stat, reply, recovered } = created;
  return { path: created.path, stat, read: readInfoOf(reply), createdParents, ...(recovered ? { recovered } : {}) };
}

/**
 * Whether the create needs the session's identities. The lookup is avoided if possible, because it can involve a
 * four-letter command, which is slow on servers that do not reply to it.
 */
function needsIdentities({ acl }: CreateParams, ancestor: NearestAncestor): boolean {
  if (ancestor.missing.length > 0) return true;
  return acl === null ? isMasked(ancestor.acl ?? []) : acl.some(({ id }) => id.scheme === 'auth');
}

function chooseAcls(params: CreateParams, ancestor: NearestAncestor, identities: readonly Id[]): ChosenAcls {
  const inherited = inheritAcl(ancestor.acl, identities);
  const acl = params.acl ?? (inherited.kind === 'known' ? inherited.acl : null);
  if (acl === null) throw unknownAclError(ancestor.path);
  if (ancestor.missing.length === 0) return { acl, parentAcl: acl };
  if (inherited.kind === 'known') return { acl, parentAcl: inherited.acl };
  if (inherited.fallback === null || params.acceptParentFallback !== true) throw unknownAclError(ancestor.path);
  return { acl, parentAcl: inherited.fallback };
}

function ttlOption(mode: CreateMode, ttlMs: bigint | null): { ttlMs?: bigint } {
  if (!isTtl(mode)) return {};
  if (ttlMs === null || ttlMs < 1n || ttlMs > TTL_MS_MAX) {
    throw new UsageError('BadTtl', `a time to live is 1 to ${TTL_MS_MAX} ms`);
  }
  return { ttlMs };
}
