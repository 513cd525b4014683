/** The console commands for ACLs and authentication. */

import { encodeUtf8 } from '../../../../core/base/text.ts';
import { formatAcl, formatPerms, isMasked, parseAcl, type Acl, type Id } from '../../../../core/model/acl.ts';
import { looksLikeTwoEntries, splitAclEntries } from '../../../../core/model/acl-words.ts';
import { visible } from '../../../../core/model/visible-text.ts';
import { aclPrint } from '../../../../core/transfer/prints.ts';
import { digestId } from '../../../../app/service/acl/digest.ts';
import { rightsOf } from '../../../../core/model/acl-rights.ts';
import { misuse } from '../console-error.ts';
import { pathPart, statFields } from '../formats.ts';
import type { CommandGroup, Invocation } from '../invocation.ts';
import { eachRecord } from '../walking.ts';
import { consent } from '../writing/consent.ts';
import { liveSide, runReviewed } from '../writing/many-nodes.ts';
import { printDifference } from '../writing/one-node.ts';
import { readImage, sendSingleWrite } from '../writing/recorded-writes.ts';

async function digestOf(call: Invocation, login: string): Promise<Id> {
  const [user = '', ...password] = login.split(':');
  return { scheme: 'digest', id: await digestId(call.host.hash, user, password.join(':')) };
}

/**
 * Parses ACL entries separated by commas (zkCli) or spaces (zk_shell). An id may itself contain both, as the
 * distinguished name of a certificate does.
 */
export async function typedAcl(call: Invocation, text: string): Promise<Acl[]> {
  const acl: Acl[] = [];
  const { entries, explicit } = splitAclEntries(text);
  for (const word of entries) {
    const entry = parseAcl(word);
    if (entry === null || (!explicit && looksLikeTwoEntries(entry))) throw misuse('badAcl', { word });
    acl.push(entry.id.scheme === 'username_password' ? { ...entry, id: await digestOf(call, entry.id.id) } : entry);
  }
  if (isMasked(acl)) throw misuse('maskedAcl');
  if (acl.some(({ id }) => id.scheme === 'digest' && !/:[A-Za-z\d+/]{27,}=*$/.test(id.id))) call.note('digestIsNoHash');
  return acl;
}

async function getAcl(call: Invocation): Promise<void> {
  const { args } = call;
  const root = call.path();
  const levels = args.integer(-1, 'depth') ?? (args.on('-R') ? 0 : -1);
  if (levels >= 0) {
    return eachRecord(call, root, 'acl', levels, (path, { acl, kind }) => {
      const entries = acl?.map(formatAcl) ?? null;
      if (kind !== 'ephemeral' || args.on('-R', 'ephemerals'))
        call.result([pathPart(path), `: ${entries?.map(visible).join(',') ?? '?'}`], { path, acl: entries });
    });
  }
  const { acl, stat } = await call.client.getACL(root, call.reading);
  call.result(acl.map(({ id, perms }) => `'${id.scheme},'${visible(id.id)}\n: ${formatPerms(perms)}`).join('\n'), {
    path: root,
    acl: acl.map(formatAcl),
    stat: statFields(stat),
  });
  call.printStat(stat);
}

async function setAcl(call: Invocation): Promise<void> {
  const { args, client } = call;
  const path = call.target();
  const version = args.integer(-1, '-v');
  const acl = await typedAcl(call, args.text('acl'));
  const at = liveSide(call, path);
  const locksOut = rightsOf(acl, { own: at.source.identities, reported: null }).admin === false;
  if (locksOut) call.note('locksOut');
  if (args.on('-R', 'recursive')) {
    if (version !== undefined && version !== -1) throw misuse('oneOf', { flags: '-R, -v' });
    await runReviewed(call, { work: { kind: 'setAcl', at, acl, mode: 'replace' } });
    if (args.on('-s')) call.printStat((await client.getACL(path, call.reading)).stat);
    return;
  }
  const image = await readImage(call, path, 'setAcl');
  const shown = await consent(call, {
    weight: locksOut ? 'risky' : 'one',
    what: call.text('willSetAcl', { path }),
    preview: () => printDifference(call, image.acl?.map(formatAcl) ?? [], acl.map(formatAcl)),
  });
  const write = {
    image,
    after: aclPrint(call.host.tools, acl),
    version: version ?? (shown ? image.stat.aversion : -1),
  };
  const { stat } = await sendSingleWrite(call, write, (expected) => client.setACL(path, acl, expected));
  call.result(null, { path, stat: statFields(stat) });
  call.printStat(stat);
}

async function addAuth(call: Invocation): Promise<void> {
  const scheme = call.args.text('scheme');
  const auth = call.args.text('auth');
  await call.client.addAuth(scheme, encodeUtf8(auth), call.reading);
  if (scheme === 'digest') call.state.identities.push(await digestOf(call, auth));
  call.hint('ownCredentials');
}

async function whoAmI(call: Invocation): Promise<void> {
  const identities = await call.client.whoAmI(call.reading);
  call.result('Auth scheme: User', null);
  for (const { authScheme, user } of identities) call.result(`${authScheme}: ${user}`, { scheme: authScheme, user });
}

export const aclCommands: CommandGroup = {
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
