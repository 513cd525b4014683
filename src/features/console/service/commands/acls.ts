/** The console commands for ACLs and authentication. */

import { encodeUtf8 } from '#core/base/utf8.ts';
import { dropAuthId, formatAcl, formatPerms, hasMaskedDigest, parseAcl, type Acl, type Id } from '#core/model/acl.ts';
import { looksLikeTwoAclEntries, splitAclEntries } from '#core/model/acl-argument.ts';
import { isHashedDigestId } from '#core/model/digest-id.ts';
import {
  findNonAsciiOnlyAdmins,
  findRivalLogins,
  getDigestUser,
  hasAuthEntry,
  isAsciiLogin,
} from '#core/model/digest-logins.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { computeDigestId } from '#app/shared/service/znodes/digest.ts';
import { getEffectivePermissions } from '#core/model/acl-rights.ts';
import { createUsageError } from '../console-error.ts';
import { toZnodeLinkSegment, toStatJson } from '../formats.ts';
import type { ConsoleCommandGroup, CommandInvocation } from '../invocation.ts';
import { forEachZnodeWithDataOrAcl } from '../traversal.ts';
import { confirmWrite } from '../writing/confirm-write.ts';
import { runConfirmedJob } from '../writing/confirmed-job.ts';
import { toLiveSubtreeRef } from '../writing/subtree-jobs.ts';
import { printLineDiff } from '../writing/single-node.ts';
import { applyConsoleChange, expectTypedVersion, readBeforeImageOrThrow } from '../writing/recorded-writes.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import { getWrittenState } from '#app/writes/service/change.ts';
import { adviseOnX509Id } from '#core/model/x509-id.ts';

async function digestOf(call: CommandInvocation, login: string): Promise<Id> {
  const [user = '', ...password] = login.split(':');
  return { scheme: 'digest', id: await computeDigestId(call.host.hash, user, password.join(':')) };
}

/** Asks an interactive user about logins that are probably not what the ACL should have. A script is only told. */
async function confirmLogins(
  call: CommandInvocation,
  acl: readonly Acl[],
  nonAsciiIds: ReadonlySet<string>,
): Promise<void> {
  const rivals = hasAuthEntry(acl) ? findRivalLogins(toLiveSubtreeRef(call, '/').source.identities) : [];
  const doubtful = rivals.length > 0 ? rivals : findNonAsciiOnlyAdmins(acl, nonAsciiIds);
  if (doubtful.length === 0) return;

  const key = rivals.length > 0 ? 'rivalLogins' : 'nonAsciiLogin';
  const params = { users: escapeForDisplay([...new Set(doubtful.map(getDigestUser))].join(', ')) };
  const { flags, output } = call.scope;
  if (flags.yes || flags.dryRun || !output.canAsk) call.note(key, params);
  else await confirmWrite(call, { riskLevel: 'risky', what: call.text(key, params) });
}

/** Such an entry would lock its user out. A custom provider may use any form, so the session's own ID is accepted. */
async function rejectUnmatchableX509Id(call: CommandInvocation, id: Id): Promise<void> {
  const advice = id.scheme === 'x509' ? adviseOnX509Id(id.id) : null;
  if (advice?.neverMatches !== true) return;

  const { client } = call;
  const own = client.capabilities.features.whoAmI === 'yes' ? await client.whoAmI(call.readOptions) : [];
  if (own.some(({ authScheme, user }) => authScheme === 'x509' && user === id.id)) return;

  const ids = advice.candidates.map((each) => `"${escapeForDisplay(each)}"`).join(' / ');
  throw createUsageError(ids === '' ? 'x509NeedsFile' : 'x509NeverMatches', { ids });
}

/**
 * Parses ACL entries separated by commas (zkCli) or spaces (zk_shell). An id may itself contain both, as the
 * distinguished name of a certificate does.
 */
export async function parseAclArgument(call: CommandInvocation, text: string): Promise<Acl[]> {
  const acl: Acl[] = [];
  const nonAsciiIds = new Set<string>();
  const { entries, explicit } = splitAclEntries(text);
  for (const word of entries) {
    const entry = parseAcl(word);
    if (entry === null || (!explicit && looksLikeTwoAclEntries(entry))) throw createUsageError('badAcl', { word });
    const isLogin = entry.id.scheme === 'username_password';
    const id = isLogin ? await digestOf(call, entry.id.id) : entry.id;
    if (isLogin && !isAsciiLogin(entry.id.id)) nonAsciiIds.add(id.id);
    acl.push({ ...entry, id });
  }
  if (hasMaskedDigest(acl)) throw createUsageError('maskedAcl');
  if (acl.some(({ id }) => id.scheme === 'digest' && !isHashedDigestId(id.id)))
    throw createUsageError('digestIsNoHash');
  for (const { id } of acl) await rejectUnmatchableX509Id(call, id);
  await confirmLogins(call, acl, nonAsciiIds);
  return acl.map(dropAuthId);
}

/** Returns the ACL that `--acl` states for new znodes, if any. */
export const parseAclFlag = async (call: CommandInvocation): Promise<Acl[] | undefined> =>
  call.args.has('--acl') ? parseAclArgument(call, call.args.text('--acl')) : undefined;

async function getAcl(call: CommandInvocation): Promise<void> {
  const { args } = call;
  const root = call.path();
  const levels = args.integer(-1, 'depth') ?? (args.isEnabled('-R') ? 0 : -1);
  if (levels >= 0) {
    return forEachZnodeWithDataOrAcl(call, root, 'acl', levels, (path, { acl, kind }) => {
      const entries = acl?.map(formatAcl) ?? null;
      if (kind !== 'ephemeral' || args.isEnabled('-R', 'ephemerals'))
        call.printResult([toZnodeLinkSegment(path), `: ${entries?.map(escapeForDisplay).join(',') ?? '?'}`], {
          path,
          acl: entries,
        });
    });
  }
  const { acl, stat } = await call.client.getACL(root, call.readOptions);
  call.printResult(
    acl.map(({ id, perms }) => `'${id.scheme},'${escapeForDisplay(id.id)}\n: ${formatPerms(perms)}`).join('\n'),
    {
      path: root,
      acl: acl.map(formatAcl),
      stat: toStatJson(stat),
    },
  );
  call.printStat(stat);
}

async function setAcl(call: CommandInvocation): Promise<void> {
  const { args, client } = call;
  const path = call.targetPath();
  const version = args.integer(-1, '-v');
  const acl = await parseAclArgument(call, args.text('acl'));
  const subtree = toLiveSubtreeRef(call, path);

  const locksOut = getEffectivePermissions(acl, { own: subtree.source.identities, reported: null }).admin === false;
  if (locksOut) call.note('locksOut');

  if (args.isEnabled('-R', 'recursive')) {
    if (version !== undefined && version !== -1) throw createUsageError('oneOf', { flags: '-R, -v' });
    const work = { kind: 'setAcl', at: subtree, acl, mode: 'replace', previewed: { walk: null } } as const;
    await runConfirmedJob(call, { work });
    if (args.isEnabled('-s')) call.printStat((await client.getACL(path, call.readOptions)).stat);
    return;
  }

  const operation = { action: 'setAcl', path, acl, expected: expectTypedVersion(version) } as const;
  const image = await readBeforeImageOrThrow(call, operation);
  const wasConfirmed = await confirmWrite(call, {
    record: { bytes: estimateUndoBytes(1) },
    riskLevel: locksOut ? 'risky' : 'one',
    what: call.text('willSetAcl', { path }),
    preview: () => printLineDiff(call, image.acl?.map(formatAcl) ?? [], acl.map(formatAcl)),
  });

  const { czxid, aversion } = image.stat;
  const expected = wasConfirmed && version !== -1 ? { czxid, version: version ?? aversion } : operation.expected;
  const { stat } = getWrittenState(
    await applyConsoleChange(call, { operations: [{ ...operation, expected }] }, [image], wasConfirmed),
  );

  call.printResult(null, { path, stat: toStatJson(stat) });
  call.printStat(stat);
}

async function addAuth(call: CommandInvocation): Promise<void> {
  const scheme = call.args.text('scheme');
  const auth = call.args.text('auth');
  await call.client.addAuth(scheme, encodeUtf8(auth), call.readOptions);
  if (scheme === 'digest') call.state.identities.push(await digestOf(call, auth));
  call.hint('ownCredentials');
}

async function whoAmI(call: CommandInvocation): Promise<void> {
  const identities = await call.client.whoAmI(call.readOptions);
  call.printResult('Auth scheme: User', null);
  for (const { authScheme, user } of identities)
    call.printResult(`${authScheme}: ${user}`, { scheme: authScheme, user });
}

export const aclCommands: ConsoleCommandGroup = {
  getAcl: { usage: '[-s] [-R] path', older: 'depth ephemerals', aliases: ['get_acls'], run: getAcl },
  setAcl: {
    usage: '[-s] [-v version] [-R] path acl',
    older: 'recursive',
    aliases: ['set_acls'],
    needs: 'write',
    run: setAcl,
  },
  addauth: { usage: 'scheme auth', run: addAuth },
  whoami: { usage: '', run: whoAmI },
};
