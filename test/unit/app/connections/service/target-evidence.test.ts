/** Tests how a session is compared with its target if the server lags, refuses reads, or is replaced during the check. */

import { describe, expect, test, vi } from 'vitest';
import type { ConnectionProfile } from '#app/connections/contract/connections.ts';
import type { SessionSettings } from '#app/connections/service/session-settings.ts';
import { TargetBinding } from '#app/connections/service/target-binding.ts';
import { findTargetMismatch } from '#app/connections/service/target.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { compareWithFingerprint, type EnsembleFingerprint } from '#core/client/ensemble-fingerprint.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError, UsageError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { createFakeClock, flushAsyncWork } from '../../shared/service/fake-clock.ts';
import { createProfileDraft } from '../../shared/service/service-harness.ts';

type Tree = Record<string, Partial<Stat> | 'unreadable'>;

const createRoot = (pzxid: bigint, deletions: number) => ({
  czxid: 0n,
  pzxid,
  cversion: 2 * deletions + 1,
  numChildren: 1,
});
const APP = { czxid: 10n, ctime: 500n };
const RECORDED_ZNODES = [{ path: '/app', czxid: '10', ctime: '500' }];
const FINGERPRINT: EnsembleFingerprint = { pzxid: '10', deletions: 0, znodes: RECORDED_ZNODES };
const SHOP_CONFIG = { czxid: 5n, ctime: 200n };
const WITH_NESTED = { ...FINGERPRINT, nested: [{ path: '/shop/config', czxid: '5', ctime: '200' }] };
const NO_ZNODES: EnsembleFingerprint = { pzxid: '0', deletions: 0, znodes: [] };
const OWN: Tree = { '/': createRoot(10n, 0), '/app': APP };
const OTHER: Tree = { '/': createRoot(3n, 0), '/app': { czxid: 3n, ctime: 900n } };

/** Creates a session that sees `tree`, and `synced` after a sync. As on Keeper, its ID identifies no server run. */
function createClient(tree: Tree, synced = tree, beforeRead = (): Promise<void> => Promise.resolve()): ZooKeeper {
  let visible = tree;
  return {
    state: 'connected',
    sessionId: 1n,
    chroot: '',
    async exists(path: string) {
      await beforeRead();
      const stat = visible[path] ?? null;
      if (stat === 'unreadable') throw new KeeperError(ErrorCode.NoAuth, path);
      return { stat };
    },
    getChildren: () => Promise.resolve({ children: ['app'] }),
    sync: () => Promise.resolve((visible = synced)),
  } as unknown as ZooKeeper;
}

describe('comparing a fingerprint', () => {
  test.each<[string, string, EnsembleFingerprint | undefined, Tree]>([
    ['no fingerprint was recorded', 'plausible', undefined, OWN],
    ['neither a znode nor a server run is known', 'plausible', NO_ZNODES, OWN],
    ["the root's pzxid has decreased", 'other', FINGERPRINT, { '/': createRoot(9n, 4) }],
    ['the znode has become unreadable', 'doubtful', FINGERPRINT, { ...OWN, '/app': 'unreadable' }],
    [
      'only a nested znode is readable',
      'same',
      WITH_NESTED,
      { ...OWN, '/app': 'unreadable', '/shop/config': SHOP_CONFIG },
    ],
    [
      'a clone has only the older, nested znode',
      'other',
      WITH_NESTED,
      { '/': createRoot(4n, 0), '/shop/config': SHOP_CONFIG },
    ],
    [
      'the znode was recreated in the same millisecond',
      'doubtful',
      FINGERPRINT,
      { '/': createRoot(12n, 1), '/app': { ...APP, czxid: 12n } },
    ],
  ])('if %s, the result is "%s"', async (_title, match, fingerprint, tree) => {
    expect(await compareWithFingerprint(createClient(tree), fingerprint)).toBe(match);
  });

  test.each<[string, string, EnsembleFingerprint]>([
    ['a top-level znode', 'same', FINGERPRINT],
    ['a nested znode', 'same', { ...NO_ZNODES, nested: RECORDED_ZNODES }],
    ["the root's pzxid", 'plausible', { ...NO_ZNODES, pzxid: '10' }],
  ])('a server that lags behind %s is synced, and the result is "%s"', async (_title, match, fingerprint) => {
    expect(await compareWithFingerprint(createClient({ '/': createRoot(0n, 0) }, OWN), fingerprint)).toBe(match);
  });

  test('is not skipped if neither target has a lineage', async () => {
    const target = { servers: ['zk1:2181'], route: '', chroot: '' };
    const session = { target, client: createClient(OTHER) };
    expect((await findTargetMismatch({ ...target, fingerprint: FINGERPRINT }, session))?.code).toBe('OtherEnsemble');
  });
});

describe('a bound connection', () => {
  async function bind() {
    const profile = createProfileDraft({ connectString: 'zk1:2181,zk2:2181' }) as unknown as ConnectionProfile;
    const settings = { profile, route: { access: profile.access } } as SessionSettings;
    const onUnproven = vi.fn();
    const deps = { connectionId: 'c', clock: createFakeClock(), listMembers: () => [], onUnproven };
    const binding = new TargetBinding(settings, deps);
    const connect = (client: ZooKeeper): Promise<void> => {
      binding.expectSession(false);
      binding.onConnected(client);
      return flushAsyncWork();
    };
    await connect(createClient(OWN));
    return { binding, profile, connect, onUnproven };
  }

  test.each([
    { edit: 'zk1:2181', listsCurrentServers: true, saved: 'zk1:2181', used: 'zk1:2181' },
    { edit: 'zk1:2181', listsCurrentServers: false, saved: 'zk1:2181', used: 'zk1:2181,zk2:2181' },
    { edit: 'zk9:2181', listsCurrentServers: false, saved: 'zk1:2181,zk2:2181', used: 'zk1:2181,zk2:2181' },
  ])(
    'adopts only a connect string that leads to its target: %o',
    async ({ edit, listsCurrentServers, ...expected }) => {
      const { binding, profile } = await bind();
      binding.applyProfileChange({ ...profile, connectString: edit }, listsCurrentServers);
      expect({ saved: binding.saved.connectString, used: binding.profile.connectString }).toEqual(expected);
    },
  );

  test.each([
    ['the server', new KeeperError(ErrorCode.SystemError, '/')],
    ['the client', new UsageError('RequestTooLarge', 'refused')],
  ])('ends the check without evidence if %s refuses the reads', async (_title, error) => {
    const { binding, connect, onUnproven } = await bind();
    await connect(createClient(OWN, OWN, () => Promise.reject(error)));
    expect(binding.pendingCheck).toBeNull();
    expect(onUnproven).toHaveBeenCalledOnce();
  });

  test('does not report a disconnected session as responding', async () => {
    const { binding } = await bind();
    const client = createClient(OWN);
    binding.onConnected(client);
    Object.assign(client, { state: 'connecting' });
    expect(await binding.refresh()).toBe(false);
  });

  test('does not adopt the result of a check whose session has been replaced', async () => {
    const { binding, connect, onUnproven } = await bind();
    const reply = Promise.withResolvers<void>();
    await connect(createClient(OTHER, OTHER, () => reply.promise));
    await connect(createClient(OWN));
    reply.resolve();
    await flushAsyncWork();
    expect([binding.isReplaced, binding.pendingCheck]).toEqual([false, null]);
    expect(onUnproven).not.toHaveBeenCalled();
  });

  test('reports a session as being on its ensemble only if it was not replaced during its check', async () => {
    const { binding, connect } = await bind();
    expect(await binding.refresh()).toBe(true);

    const reply = Promise.withResolvers<void>();
    binding.onConnected(createClient(OTHER, OTHER, () => reply.promise));
    binding.expectSession(false);
    const refreshed = binding.refresh();
    await connect(createClient(OWN));
    reply.resolve();
    expect(await refreshed).toBe(false);
  });

  test('checks a session that opens while the fingerprint of the previous one is being read', async () => {
    const { binding, connect } = await bind();
    const reply = Promise.withResolvers<void>();
    binding.onConnected(createClient(OWN, OWN, () => reply.promise));
    void binding.refresh();
    await connect(createClient(OTHER));
    reply.resolve();
    await flushAsyncWork();
    expect(binding.isReplaced).toBe(true);
  });
});
