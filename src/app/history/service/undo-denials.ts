/**
 * Names the logins that an undo lacks, for example after a restart. The undo still tries its writes, because a server
 * with skipACL accepts them.
 */

import type { KeyedMessage } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import {
  describeDenial,
  getDecidingPath,
  getPermission,
  MAX_EXPLAINED_DENIALS,
  type DeniedRequest,
} from '#core/client/explain-denial.ts';
import type { SessionIdentities } from '#core/model/acl-rights.ts';
import type { Acl } from '#core/model/acl.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import type { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { probeDenial } from '#core/transfer/write/denial-probe.ts';
import { isUndoWrite, type UndoStep } from './predict-undo.ts';
import { readAclBeforeImage } from './read-before-image.ts';
import type { TemporaryUndoAcls } from './undo-acls.ts';
import type { UndoPlan } from './undo-plan.ts';
import { toInverseWrite } from './undo-rules.ts';

export interface DenialCheck {
  readonly bulk: ZooKeeper;
  readonly plan: UndoPlan;
  readonly temporaryAcls: TemporaryUndoAcls;
  /** The znodes whose ACL has been read already, besides those of the steps. */
  readonly known?: ReadonlyMap<string, ZnodeBeforeImage>;
  /** It is called only if an ACL does not grant a needed permission to everyone. */
  readIdentities(): Promise<SessionIdentities>;
  readonly signal: CancelSignal;
}

/** The permission that reverts each action. */
const NEEDED_PERMISSIONS = { create: 'delete', delete: 'create', setData: 'write', setAcl: 'admin' } as const;

interface GuardedRequest {
  readonly step: UndoStep;
  readonly request: DeniedRequest;
  readonly acl: readonly Acl[];
}

/** Explains the first requests that an ACL forbids. */
export async function predictDenials(check: DenialCheck, steps: readonly UndoStep[]): Promise<KeyedMessage[]> {
  const requests = [...listRecreatedParents(check, steps), ...(await listRequestsOnExistingZnodes(check, steps))];
  const { denied, session } = await selectDenied(check, requests);

  const denials = new Map<string, KeyedMessage>();
  for (const { request, acl } of denied) {
    const denial = describeDenial(request, acl, session);
    // One explanation is enough for all znodes with the same ACL.
    const key = JSON.stringify(acl);
    if (denial !== null && !denials.has(key)) denials.set(key, denial.text);
  }
  return [...denials.values()].slice(0, MAX_EXPLAINED_DENIALS);
}

/** Returns the steps whose write the ACL of an existing znode forbids. */
export async function findDeniedSteps(check: DenialCheck, steps: readonly UndoStep[]): Promise<Set<UndoStep>> {
  const { denied } = await selectDenied(check, await listRequestsOnExistingZnodes(check, steps));
  return new Set(denied.map(({ step }) => step));
}

/** Like `findDeniedSteps`, but asks the server about the first one, because one with skipACL denies nothing. */
export async function findConfirmedDenials(
  endpoint: TransferEnsembleConnection,
  undo: Pick<DenialCheck, 'plan' | 'temporaryAcls'>,
  steps: readonly UndoStep[],
): Promise<Set<UndoStep>> {
  const check = { ...undo, readIdentities: () => endpoint.readIdentities(), signal: endpoint.signal };
  const denied = await endpoint.read((bulk) => findDeniedSteps({ ...check, bulk }, steps.filter(isUndoWrite)));

  const [first] = denied;
  if (first === undefined) return denied;
  const { path, action } = first.entry;
  return (await probeDenial(endpoint, path, NEEDED_PERMISSIONS[action])) ? denied : new Set();
}

async function selectDenied(check: DenialCheck, requests: readonly GuardedRequest[]) {
  const anonymous: SessionIdentities = { own: [], reported: null };
  const restricted = requests.filter(({ request, acl }) => !getPermission(request, acl, anonymous));
  const session = restricted.length === 0 ? anonymous : await check.readIdentities();
  return { session, denied: restricted.filter(({ request, acl }) => getPermission(request, acl, session) === false) };
}

/** The children of such a parent may be beyond the checked steps. */
function listRecreatedParents({ plan, temporaryAcls }: DenialCheck, steps: readonly UndoStep[]): GuardedRequest[] {
  return steps
    .filter(({ entry, outcome }) => outcome.action === 'create' && plan.restrictedParents.has(entry.path))
    .filter(({ entry }) => temporaryAcls.find(entry) === null)
    .map((step) => ({ step, request: { action: 'create', path: `${step.entry.path}/` }, acl: step.entry.acl ?? [] }));
}

async function listRequestsOnExistingZnodes(
  { bulk, signal, plan, known = new Map() }: DenialCheck,
  steps: readonly UndoStep[],
): Promise<GuardedRequest[]> {
  // A znode that only loses its temporary ACL is not created.
  const isRepair = ({ outcome }: UndoStep): boolean => outcome.action === 'change' && outcome.differences !== undefined;
  const attempts = steps.filter((step) => (isUndoWrite(step) && !isRepair(step)) || step.outcome.reason === 'NoAuth');
  // The undo itself sets the ACL of these znodes, in the order that lets it write.
  const rewritten = new Set(
    attempts
      .filter(({ entry }) => entry.action === 'delete' || entry.action === 'setAcl')
      .map(({ entry }) => entry.path),
  );
  const writes = attempts
    .filter(({ entry }) => entry.action !== 'setData' || !plan.dataAndAclPaths.has(entry.path))
    .map((step) => ({ step, request: toInverseWrite(step.entry) }))
    .filter(({ request }) => request.action === 'setAcl' || !rewritten.has(getDecidingPath(request)));

  const znodes = new Map(steps.map(({ entry, current }) => [entry.path, current]));
  for (const [path, image] of known) if (!znodes.has(path)) znodes.set(path, image);
  const unread = new Set(writes.map(({ request }) => getDecidingPath(request)).filter((path) => !znodes.has(path)));
  await bulk.scheduler.map([...unread], signal, async (path) => {
    znodes.set(path, await readAclBeforeImage(bulk, path, signal));
  });

  return writes.flatMap(({ step, request }): GuardedRequest[] => {
    const { entry } = step;
    const deciding = znodes.get(getDecidingPath(request));
    if (deciding == null) return [];
    if (deciding.acl !== null) return [{ step, request, acl: deciding.acl }];

    // The server hides that ACL from this session. The recorded one shows which login could read the znode.
    const isNamed = entry.acl !== null && entry.acl.every(({ id }) => id.scheme !== 'auth');
    return isNamed ? [{ step, request: { action: 'read', path: entry.path }, acl: entry.acl }] : [];
  });
}
