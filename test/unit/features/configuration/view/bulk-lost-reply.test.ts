/** Tests how the store of bulk edits behaves when ZooKeeper's replies are lost. It uses the real backend services. */

import { createPinia, setActivePinia } from 'pinia';
import { describe, expect, test } from 'vitest';
import { effectScope } from 'vue';
import { READ_ACL } from '#core/model/acl.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { ConnectionLostError, KeeperError } from '#core/model/errors.ts';
import { ApiError, type BackendApiClient } from '#app/shared/view/api/api-client.ts';
import { runSlicedTaskWithoutPausing } from '#core/tasks/time-slicer.ts';
import { isPreviewOfChangedZnode, previewValueEdit } from '#features/bulk-edit/view/preview-rows.ts';
import { createTextReplaceEdit } from '#app/values/view/value-edits.ts';
import { provideBackend } from '#app/shared/view/stores/backend.ts';
import { useBulkEdit } from '#features/bulk-edit/view/store.ts';
import { flushAsyncWork } from '#test/unit/app/shared/service/fake-clock.ts';
import { createServiceHarness } from '#test/unit/app/shared/service/service-harness.ts';
import '#test/unit/app/shared/view/load-features.ts';

const PATHS = ['/app/a', '/app/b'];
const lost = () => new ConnectionLostError('the connection was lost', true);

async function setUp() {
  const h = createServiceHarness();
  const connectionId = await h.open();
  for (const path of PATHS) h.ensemble.put(path, 'db');
  const faults = { offline: false, dropBackendReply: false };
  let calls = 0;
  const call = async (name: string, params: unknown): Promise<unknown> => {
    const outcome = await h.dispatcher.call(`view-${++calls}`, name, params);
    if (!outcome.ok) throw new ApiError(outcome.failure);
    if (name === 'node.writeValues' && faults.dropBackendReply) {
      faults.dropBackendReply = false;
      throw new Error('the link to the backend broke');
    }
    return outcome.value;
  };
  provideBackend({ call } as unknown as BackendApiClient);
  setActivePinia(createPinia());
  h.ensemble.before = () => {
    if (faults.offline) throw new ConnectionLostError('not connected', false);
  };
  return {
    h,
    connectionId,
    faults,
    values: () => PATHS.map((path) => new TextDecoder().decode(h.ensemble.node(path).data ?? undefined)),
    /** Fails the next transaction with a lost connection, either before or after the server has applied it. */
    loseNextMulti({ applied = true, offline = false } = {}): void {
      const { client } = h;
      const { multi } = client;
      client.multi = async (ops, options) => {
        client.multi = multi;
        if (applied) await multi(ops, options);
        faults.offline = offline;
        throw lost();
      };
    },
    async history(): Promise<number[]> {
      const query = { profileId: null, path: null, below: true, from: 0, count: 10 };
      return (await h.call('history.list', query)).operations.map(({ nodes }) => nodes);
    },
  };
}

describe('bulk replace of db by db-2', () => {
  async function openDialog(connectionId: string) {
    const { state, writeValues } = effectScope().run(() => useBulkEdit(connectionId, PATHS, 'value'))!;
    await flushAsyncWork();
    const changes = () =>
      state.nodes.map((node) =>
        runSlicedTaskWithoutPausing(previewValueEdit(node, createTextReplaceEdit('db', 'db-2'), 1_000)),
      );
    return { state, apply: () => writeValues(changes().filter(isPreviewOfChangedZnode)) };
  }

  test('a lost reply is reported as success when the values show that it was applied', async () => {
    const { connectionId, loseNextMulti, values, history } = await setUp();
    const { apply } = await openDialog(connectionId);
    loseNextMulti();
    expect(await apply()).toMatchObject({ written: 2, whole: true });
    expect(values()).toEqual(['db-2', 'db-2']);
    expect(await history()).toEqual([2]);
  });

  test('a lost request leaves nothing in History, and a retry applies it once', async () => {
    const { connectionId, loseNextMulti, values, history } = await setUp();
    const { state, apply } = await openDialog(connectionId);
    loseNextMulti({ applied: false });
    await apply();
    expect(state).toMatchObject({ unconfirmed: 0, failure: { code: 'ConnectionLoss', retrySafe: true } });
    expect(await history()).toEqual([]);
    expect(await apply()).toMatchObject({ written: 2, whole: true });
    expect(values()).toEqual(['db-2', 'db-2']);
  });

  test.each(['server', 'backend'])(
    'a retry recognises its own write after losing the reply of the %s',
    async (link) => {
      const { connectionId, faults, loseNextMulti, values, history } = await setUp();
      const { state, apply } = await openDialog(connectionId);
      if (link === 'server') loseNextMulti({ offline: true });
      else faults.dropBackendReply = true;
      expect(await apply()).toMatchObject({ written: 0, whole: false });
      expect(state.unconfirmed).toBe(2);
      faults.offline = false;
      expect(await apply()).toMatchObject({ written: 2, whole: true });
      expect(state.late).toEqual([]);
      expect(values()).toEqual(['db-2', 'db-2']);
      expect(await history()).toEqual([2]);
    },
  );

  test('a znode that another client overwrites after the lost reply is marked as uncertain', async () => {
    const { h, connectionId, faults, loseNextMulti, values } = await setUp();
    const { state, apply } = await openDialog(connectionId);
    loseNextMulti({ offline: true });
    await apply();
    h.ensemble.put('/app/b', 'db-2 theirs');
    faults.offline = false;
    expect(await apply()).toMatchObject({ written: 1, whole: false });
    expect(state).toMatchObject({ uncertain: ['/app/b'], late: [], nodes: [{ path: '/app/b' }] });
    expect(values()).toEqual(['db-2', 'db-2 theirs']);
  });
});

test('History omits the znodes of a second transaction that was rejected', async () => {
  const { h, connectionId, history } = await setUp();
  const changes = PATHS.map((path) => {
    const { czxid, ctime } = h.ensemble.node(path).stat;
    return { path, data: new Uint8Array(300_000), version: 0, shown: { czxid, ctime } };
  });
  let transactions = 0;
  h.ensemble.before = (operation) => {
    if (operation === 'setData' && ++transactions === 2) h.ensemble.put('/app/b', 'theirs');
  };
  const outcome = await h.call('node.writeValues', { connectionId, changes });
  expect(outcome).toMatchObject({ written: 1, changed: [{ path: '/app/b' }] });
  expect(await history()).toEqual([1]);
});

test.each([
  ['is not sent', new ConnectionLostError('not connected', false), { refused: 0, unconfirmed: 0 }],
  ['loses its reply', lost(), { refused: 0, unconfirmed: 1 }],
  ['is refused', new KeeperError(ErrorCode.NoAuth), { refused: 1, unconfirmed: 0 }],
])('a written ACL is counted if the next one %s, and no znode can be read', async (_title, error, counts) => {
  const { h, connectionId } = await setUp();
  const { state, writeAcl } = effectScope().run(() => useBulkEdit(connectionId, PATHS, 'acl'))!;
  await flushAsyncWork();
  let hasFailed = false;
  h.ensemble.before = (operation, path) => {
    if (hasFailed) throw lost();
    hasFailed = operation === 'setACL' && path === '/app/b';
    if (hasFailed) throw error;
  };
  const nodes = state.nodes.filter((node) => 'stat' in node);
  expect(await writeAcl(nodes, READ_ACL)).toMatchObject({ written: 1, whole: false });
  expect(state.failure?.code).toBe('ConnectionLoss');
  expect({ refused: state.refused.length, unconfirmed: state.unconfirmed }).toEqual(counts);
});
