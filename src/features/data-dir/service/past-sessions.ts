/**
 * Identifies the client behind a session in the transaction logs. Transactions contain no address, so it is taken from
 * the server's text logs, from sessions that the app has seen, or from the session's own znodes.
 */

import { decodeUtf8, encodeUtf8 } from '../../../core/base/text.ts';
import type { ChangeKind, PastSession } from '../contract.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { parseId } from '../../../core/model/zxid.ts';
import { firstChange } from '../core/changes.ts';
import type { DataDir } from '../core/data-dir.ts';
import type { DataFile, ReadWatch } from '../core/ports.ts';
import type { RememberedSessions } from '../../sessions/service/remembered.ts';
import { sayingOf, whoOf } from '../../sessions/service/who-of.ts';

type Identity = Pick<PastSession, 'address' | 'who' | 'toldBy'>;

const SESSIONS_MAX = 500_000;
const LINE_LENGTH_MAX = 4_096;
/**
 * Log lines that name both a session and its client. Only 3.4 logs every session at INFO. Later releases do so at
 * DEBUG, and otherwise only when a client adds credentials or disconnects without closing its session.
 */
const LINES = [
  // Written by Apache's AuditEvent.
  /\bsession=(?<id>0x[0-9a-f]+)\s+(?:user=(?<user>[^\t]{1,200}?)\s+)?ip=(?<address>\S+)/,
  // Written by ZooKeeperServer.finishSessionInit and processPacket.
  /Established session (?<id>0x[0-9a-f]+) with negotiated timeout \d+ for client \/?(?<address>\S+)/,
  /Session (?<id>0x[0-9a-f]+): auth success for scheme \S+ and address \/?(?<address>\S+)/,
  // Written by NIOServerCnxn.
  /closed the socket: address = \/?(?<address>[^\s,]+), session = (?<id>0x[0-9a-f]+)/,
  /Closed socket connection for client \/?(?<address>\S+) which had sessionid (?<id>0x[0-9a-f]+)/,
];

export class PastSessions {
  readonly #dir: DataDir;
  readonly #memory: RememberedSessions;
  #logged: Promise<ReadonlyMap<bigint, Identity>> | null = null;

  constructor(dir: DataDir, memory: RememberedSessions) {
    this.#dir = dir;
    this.#memory = memory;
  }

  /**
   * Returns the session's client and the times at which the session was opened and closed.
   *
   * @throws UsageError (FileFailed) or CancelledError.
   */
  async describe(session: bigint, watch: ReadWatch): Promise<PastSession> {
    const timeOf = async (kind: ChangeKind): Promise<number | null> => {
      const found = await firstChange(
        this.#dir,
        { session, introductions: true, kinds: [kind], back: kind === 'closeSession' },
        watch,
      );
      return found && Number(found.header.timeMs);
    };
    return {
      session,
      ...(await this.identify(session, watch)),
      openedMs: await timeOf('createSession'),
      closedMs: await timeOf('closeSession'),
    };
  }

  /**
   * Returns the session's client, from the first source that knows it.
   *
   * @throws UsageError (FileFailed) or CancelledError.
   */
  async identify(session: bigint, watch: ReadWatch): Promise<Identity> {
    const logged = (await (this.#logged ??= readTexts(this.#dir.files.texts))).get(session);
    if (logged !== undefined) return logged;
    const seen = await this.#memory.findAnywhere(session);
    if (seen !== null) return { address: seen.address, who: seen.who, toldBy: 'seen' };
    const body = (await firstChange(this.#dir, { session, introductions: true, kinds: ['create'] }, watch))?.parts[0]
      ?.body;
    if (body === undefined || !('data' in body)) return { address: null, who: null, toldBy: null };
    const saying = sayingOf(body.data);
    return { address: saying.machine, who: whoOf([body.path], saying) ?? body.path, toldBy: 'node' };
  }
}

async function readTexts(files: readonly DataFile[]): Promise<ReadonlyMap<bigint, Identity>> {
  const known = new Map<bigint, Identity>();
  const take = (line: string): void => {
    const { id = '', user = '', address = '' } = LINES.map((pattern) => pattern.exec(line)?.groups).find(Boolean) ?? {};
    const session = parseId(id);
    // A connection that never had a session is logged as 0x0.
    if (session === null || session === 0n || address === 'null') return;
    if (known.size >= SESSIONS_MAX || known.get(session)?.who) return;
    // Copy the text, because a substring would keep the whole chunk in memory.
    const copy = (text: string): string => decodeUtf8(encodeUtf8(text));
    known.set(session, {
      address: copy(address),
      who:
        copy(
          user
            .split(',')
            .filter((name) => name !== address)
            .join(','),
        ) || null,
      toldBy: 'log',
    });
  };
  for (const file of files) {
    let rest = '';
    try {
      for await (const chunk of file.chunks()) {
        const lines = (rest + decodeUtf8(chunk)).split('\n');
        rest = lines.pop()?.slice(0, LINE_LENGTH_MAX) ?? '';
        lines.forEach(take);
      }
      take(rest);
    } catch (error) {
      // Skip an unreadable text log. The transactions can be shown without it.
      if (!(error instanceof UsageError)) throw error;
    }
  }
  return known;
}
