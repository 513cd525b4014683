/**
 * Explains why a write failed with NoAuth: which ACL entries would allow it, and who the session is. The server gives no
 * reason, so the ACL is read afterwards. A denied read has no explanation, because its ACL is hidden too.
 */

import type { Clock } from '../base/clock.ts';
import { joinMessages, type KeyedMessage, type MessageText } from '../base/keyed-message.ts';
import type { CancelSignal } from '../base/signal.ts';
import { accessDenialMessages as messages } from '../messages/access-denial.ts';
import { getEffectivePermissions, type SessionIdentities } from '../model/acl-rights.ts';
import { Perms, type Acl, type Id } from '../model/acl.ts';
import { escapeForDisplay } from '../model/display-escape.ts';
import { ZooError, type AccessDenial } from '../model/errors.ts';
import { getParentPath } from '../model/znode-path.ts';
import { withTimeout } from '../tasks/cancel.ts';
import type { ZooKeeper } from './api.ts';

export interface DeniedWrite {
  readonly action: 'create' | 'delete' | 'setData' | 'setAcl';
  readonly path: string;
}

/** A read can be explained only with an ACL that was recorded earlier. */
export type DeniedRequest = DeniedWrite | { readonly action: 'read'; readonly path: string };

export interface DenialSession {
  readonly client: Pick<ZooKeeper, 'getACL' | 'whoAmI' | 'identifyServer'>;
  readonly clock: Clock;
  readonly signal: CancelSignal;
  /** If they lack the reply to whoAmI, it is requested. */
  readonly identities: SessionIdentities;
}

/** A change or a job reads at most this many ACLs, however many of its writes are denied. */
export const MAX_EXPLAINED_DENIALS = 3;
const MAX_NAMED_IDS = 5;
const EXPLANATION_TIMEOUT_MS = 3_000;
const PERMISSION_BY_ACTION = {
  read: 'READ',
  create: 'CREATE',
  delete: 'DELETE',
  setData: 'WRITE',
  setAcl: 'ADMIN',
} as const;

/** The parent's ACL decides about creating and deleting. The path of a sequential create can end with a slash. */
export const getDecidingPath = ({ action, path }: DeniedRequest): string =>
  action === 'create' || action === 'delete' ? (getParentPath(`${path}0`) ?? '/') : path;

/** Omits a digest's hash, and the ID of a custom scheme, which can be a token. */
function formatId({ scheme, id }: Id): string {
  if (scheme === 'digest') return escapeForDisplay(`digest:${id.split(':', 1)[0] ?? ''}`);
  return escapeForDisplay(
    ['world', 'ip', 'sasl', 'x509', 'super'].includes(scheme) ? `${scheme}:${id}` : `${scheme}:…`,
  );
}

function formatIds(all: readonly Id[]): MessageText {
  const names = [...new Set(all.map(formatId))];
  const ids = joinMessages('list', names.slice(0, MAX_NAMED_IDS));
  return names.length <= MAX_NAMED_IDS ? ids : messages.andMore({ ids, count: names.length - MAX_NAMED_IDS });
}

function describeSession({ own, reported }: SessionIdentities): KeyedMessage {
  if (reported !== null && reported.length > 0) return messages.session({ ids: formatIds(reported) });
  return own.length > 0 ? messages.sessionInPart({ ids: formatIds(own) }) : messages.sessionUnknown();
}

/** Returns whether the deciding ACL allows a request, or null if that is unknown. */
export function getPermission(
  { action }: DeniedRequest,
  acl: readonly Acl[],
  session: SessionIdentities,
): boolean | null {
  const permission = PERMISSION_BY_ACTION[action];
  return getEffectivePermissions(acl, session)[permission.toLowerCase() as Lowercase<typeof permission>];
}

/** @returns Null if the ACL allows the write, for example because it has changed since. */
export function describeDenial(
  write: DeniedRequest,
  acl: readonly Acl[],
  identities: SessionIdentities,
): AccessDenial | null {
  const permission = PERMISSION_BY_ACTION[write.action];
  const granting = acl.filter(({ perms }) => (perms & Perms[permission]) !== 0);
  if (getPermission(write, acl, identities) === true) return null;
  const holders = granting.map(({ id }) => id);
  const schemes = [...new Set(holders.map(({ scheme }) => scheme))];
  const sessionNames = [...identities.own, ...(identities.reported ?? [])].map(formatId);
  const sameUsers = holders.filter((id) => id.scheme === 'digest' && sessionNames.includes(formatId(id)));
  const subject = { path: escapeForDisplay(getDecidingPath(write)), permission };
  const sentences = [
    holders.length === 0
      ? messages.grantedToNobody(subject)
      : messages.grantedTo({ ...subject, ids: formatIds(holders) }),
    describeSession(identities),
    ...(sameUsers.length > 0
      ? [messages.wrongPassword({ ids: formatIds(sameUsers) })]
      : (['sasl', 'ip', 'x509'] as const).filter((each) => schemes.includes(each)).map((each) => messages[each]())),
  ];
  return { text: sentences.reduce((first, second) => messages.sentences({ first, second })), schemes };
}

/** Adds the identities that only the server knows. */
export async function completeIdentities({
  client,
  identities,
  signal,
}: Omit<DenialSession, 'clock'>): Promise<SessionIdentities> {
  if (identities.reported !== null || (await client.identifyServer()).features.whoAmI !== 'yes') return identities;
  const reply = await client.whoAmI({ signal });
  return { ...identities, reported: reply.map(({ authScheme, user }) => ({ scheme: authScheme, id: user })) };
}

/** Collects the first denied writes that different ACLs decide. */
export class DeniedWrites {
  readonly #writes = new Map<string, DeniedWrite>();

  /** Returns whether the write was added. */
  add(write: DeniedWrite): boolean {
    const key = `${write.action} ${getDecidingPath(write)}`;
    if (this.#writes.has(key) || this.#writes.size >= MAX_EXPLAINED_DENIALS) return false;
    this.#writes.set(key, write);
    return true;
  }

  get all(): DeniedWrite[] {
    return [...this.#writes.values()];
  }
}

/**
 * Explains denied writes, with one getACL for each. It omits a write whose ACL is unreadable, and never fails because of
 * the server or the connection.
 */
export async function explainDenials(session: DenialSession, writes: readonly DeniedWrite[]): Promise<AccessDenial[]> {
  if (writes.length === 0) return [];
  const ignoreFailure = (error: unknown): null => {
    if (error instanceof ZooError) return null;
    throw error;
  };
  const explain = async (signal: CancelSignal): Promise<AccessDenial[]> => {
    const [identities, acls] = await Promise.all([
      completeIdentities({ ...session, signal }).catch(ignoreFailure),
      Promise.all(
        writes.map((write) => session.client.getACL(getDecidingPath(write), { signal }).catch(ignoreFailure)),
      ),
    ]);
    return writes.flatMap((write, at) => {
      const acl = acls[at]?.acl;
      return (acl && describeDenial(write, acl, identities ?? session.identities)) ?? [];
    });
  };
  return (
    (await withTimeout(session.clock, EXPLANATION_TIMEOUT_MS, session.signal, explain, []).catch(ignoreFailure)) ?? []
  );
}
