/** Tests both sides of the SASL exchange between ensemble members, byte by byte. */

import { describe, expect, test } from 'vitest';
import { concatBytes } from '../../../../src/core/base/bytes.ts';
import { seededRandom } from '../../../../src/core/base/random.ts';
import { encodeUtf8 } from '../../../../src/core/base/text.ts';
import type { QuorumSaslSettings } from '../../../../src/server/config/quorum-sasl-settings.ts';
import { saslPeers } from '../../../../src/server/peer/sasl-peers.ts';
import type { AuthEnd, AuthExchange, PeerAuth } from '../../../../src/server/replication/quorum/peer-auth.ts';
import { nodeDigests } from '../../../../src/platform/runtime/node-digests.ts';
import { AUTH_STATUS, AuthPacketReader, encodeAuthPacket } from '../../../../src/core/wire/quorum/auth-packet.ts';

const MODULE = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
const SETTINGS: QuorumSaslSettings = {
  callerProves: true,
  demanded: true,
  serverSection: 'QuorumServer',
  learnerSection: 'QuorumLearner',
};

interface Made {
  readonly auth: PeerAuth;
  readonly logged: string[];
}

function peers(user: string, password: string, more: Partial<QuorumSaslSettings> = {}): Made {
  const logged: string[] = [];
  const jaas = `QuorumServer { ${MODULE} user_ann="secret" user_bob="b\\"\\\\ö"; }; QuorumLearner { ${MODULE} username="${user}" password="${password}"; };`;
  const logger = { log: (level: string, message: string) => void logged.push(`${level} ${message}`) };
  return {
    auth: saslPeers({ ...SETTINGS, ...more }, jaas, { random: seededRandom(7), digests: nodeDigests, logger }),
    logged,
  };
}

const callerOf = ({ auth }: Made): AuthExchange => {
  const made = auth.caller?.();
  if (made === undefined) throw new Error('it need not prove anything');
  return made;
};

/**
 * Runs an exchange, delivering one byte per chunk.
 *
 * @param trailingText The text that the caller sends after its exchange has ended.
 */
function talk(
  caller: AuthExchange,
  called: AuthExchange,
  behind = '',
): { readonly caller: AuthEnd | null; readonly called: AuthEnd | null } {
  const ends: { caller: AuthEnd | null; called: AuthEnd | null } = { caller: null, called: null };
  const lines = { caller: [...caller.begin().send], called: [] as Uint8Array[] };
  const hear = (to: 'caller' | 'called', bytes: Uint8Array): void => {
    for (const byte of bytes) {
      if (ends[to] !== null) return;
      const { send, end } = (to === 'caller' ? caller : called).push(Uint8Array.of(byte));
      lines[to].push(...send);
      ends[to] = end;
    }
  };
  for (let turn = 0; turn < 10; turn++) {
    const said = concatBytes(lines.caller.splice(0));
    hear('called', said);
    hear('caller', concatBytes(lines.called.splice(0)));
    if (ends.caller !== null && behind !== '') lines.caller.push(encodeUtf8(behind));
  }
  return ends;
}

describe('the quorum SASL exchange', () => {
  test.each([
    ['ann', 'secret'],
    ['bob', 'b\\"\\\\ö'],
  ])('authenticates both sides when %s has the right password', (user, password) => {
    const made = peers(user, password);
    expect(talk(callerOf(made), made.auth.called())).toEqual({
      caller: { passed: true, rest: new Uint8Array(0) },
      called: { passed: true, rest: new Uint8Array(0) },
    });
  });

  test.each([
    ['ann', 'guess', 'the password does not fit'],
    ['eve', 'secret', 'there is no such user'],
  ])('rejects the user %s with the password %s', (user, password, reason) => {
    const made = peers(user, password);
    expect(talk(callerOf(made), made.auth.called())).toEqual({
      caller: { passed: false, reason: expect.stringContaining('does not believe') as string },
      called: { passed: false, reason },
    });
  });

  test('logs a wrong password and accepts the peer if authentication is optional', () => {
    const made = peers('ann', 'guess', { demanded: false });
    expect(talk(callerOf(made), made.auth.called()).called?.passed).toBe(true);
    expect(made.logged).toEqual([expect.stringMatching(/^warn a server could not prove who it is/)]);
  });

  test('rejects a server that reports success without knowing the password', () => {
    for (const token of [
      '',
      'rspauth=00000000000000000000000000000000',
      'realm="zk-quorum-sasl-md5",nonce="x",charset=utf-8,algorithm=md5-sess',
    ]) {
      const caller = callerOf(peers('ann', 'secret'));
      caller.begin();
      expect(caller.push(encodeAuthPacket({ status: AUTH_STATUS.success, token: encodeUtf8(token) })).end?.passed).toBe(
        false,
      );
    }
    const caller = callerOf(peers('ann', 'secret'));
    caller.begin();
    caller.push(
      encodeAuthPacket({
        status: AUTH_STATUS.inProgress,
        token: encodeUtf8('realm="zk-quorum-sasl-md5",nonce="x",charset=utf-8,algorithm=md5-sess'),
      }),
    );
    expect(caller.push(encodeAuthPacket({ status: AUTH_STATUS.success, token: encodeUtf8('rspauth=00') })).end).toEqual(
      {
        passed: false,
        reason: 'the server does not know the password',
      },
    );
  });

  test('accepts a peer that starts with non-SASL data only if authentication is optional', () => {
    const words = Uint8Array.from([0, 0, 0, 11, 1, 2, 3, 4, 5]);
    expect(peers('ann', 'secret').auth.called().push(words).end?.passed).toBe(false);
    const open = peers('ann', 'secret', { demanded: false }).auth.called();
    expect(open.push(words.subarray(0, 7)).end).toBeNull();
    expect(open.push(words.subarray(7)).end).toEqual({ passed: true, rest: words });
  });

  test('accepts a silent peer only if authentication is optional', () => {
    expect(peers('ann', 'secret').auth.called().giveUp('it took too long').passed).toBe(false);
    expect(peers('ann', 'secret', { demanded: false }).auth.called().giveUp('it took too long').passed).toBe(true);
    expect(callerOf(peers('ann', 'secret')).giveUp('it took too long').passed).toBe(false);
  });

  test('is not started by a server that does not need to authenticate', () => {
    expect(peers('ann', 'secret', { callerProves: false }).auth.caller).toBeNull();
  });
});

describe('quorum auth packets', () => {
  test('are rejected if malformed, and buffered if incomplete', () => {
    const whole = encodeAuthPacket({ status: AUTH_STATUS.inProgress, token: encodeUtf8('x') });
    const changed = (at: number, value: number): Uint8Array =>
      Uint8Array.from(whole, (byte, index) => (index === at ? value : byte));
    for (const bytes of [changed(0, 0), changed(11, 7), changed(12, 1), changed(12, 0x80)]) {
      const reader = new AuthPacketReader();
      reader.push(bytes);
      expect(() => reader.next()).toThrow();
    }
    const reader = new AuthPacketReader();
    reader.push(whole.subarray(0, whole.length - 1));
    expect(reader.next()).toBeNull();
    expect([...whole.subarray(0, 8)]).toEqual([0x5f, 0x24, 0x35, 0x01, 0x35, 0x01, 0xed, 0xcc]);
  });
});
