/** The `who` command, which finds the client that owns an ephemeral znode or a session. */

import { parseConnectString } from '../../../../core/client/connect-string.ts';
import { ErrorCode } from '../../../../core/model/error-code.ts';
import { KeeperError } from '../../../../core/model/errors.ts';
import { formatId, parseId } from '../../../../core/model/zxid.ts';
import { isLeft } from '../../../../core/transfer/source.ts';
import { noteUnreadable, visitAll } from '../../../../app/service/scan/ground.ts';
import { findSessions } from '../../../sessions/service/find-sessions.ts';
import { refusal } from '../console-error.ts';
import { pathPart } from '../formats.ts';
import type { CommandGroup, Invocation } from '../invocation.ts';
import { withWalk } from '../walking.ts';

/**
 * Prints `session address server` for each owner, as zk_shell does. The line starts with the znode's path if one is
 * given.
 */
async function printOwners(
  call: Invocation,
  owned: readonly { readonly path?: string; readonly session: bigint }[],
): Promise<void> {
  const { asking } = call.session;
  const servers = call.args.text('hosts') === '' ? asking.servers : parseConnectString(call.args.text('hosts')).servers;
  const { at, setting } = await findSessions(
    { ...asking, servers },
    [...new Set(owned.map(({ session }) => session))],
    call.signal,
  );
  for (const { path, session } of owned) {
    const { address = null, server = null } = at.get(session) ?? {};
    call.result(
      [
        ...(path === undefined ? [] : [pathPart(path), ': ']),
        `${formatId(session)} ${address ?? '?'} ${server ?? '?'}`,
      ],
      { path, session, address, server },
    );
  }
  if (setting !== null) call.note('missingSetting', { setting });
}

async function who(call: Invocation): Promise<void> {
  const subject = call.args.text('subject');
  const session = /^0x/i.test(subject) ? parseId(subject) : null;
  if (session !== null) return printOwners(call, [{ session }]);
  const root = call.path(subject);
  const { stat } = await call.client.exists(root, call.reading);
  if (stat === null) throw new KeeperError(ErrorCode.NoNode, root);
  if (stat.ephemeralOwner !== 0n) return printOwners(call, [{ session: stat.ephemeralOwner }]);
  if (!call.args.on('-R', 'recursive')) throw refusal('notEphemeral', { path: root });
  const owned: { path: string; session: bigint }[] = [];
  await withWalk(call, async (walking) => {
    await visitAll(walking, root, { data: false, acl: false, within: null }, (path, entry) => {
      if (isLeft(entry)) noteUnreadable(walking.counts, path);
      else if (entry.stat !== null && entry.stat.ephemeralOwner !== 0n)
        owned.push({ path, session: entry.stat.ephemeralOwner });
    });
    await printOwners(call, owned);
  });
}

export const ownerCommands: CommandGroup = {
  who: {
    usage: '[-R] subject',
    older: 'hosts recursive',
    aliases: ['ephemeral_endpoint', 'session_endpoint'],
    run: who,
  },
};
