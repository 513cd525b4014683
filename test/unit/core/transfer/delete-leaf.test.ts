import { expect, test } from 'vitest';
import {
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  runTransferJob,
} from './engine-helpers.ts';

test.each([true, false])(
  'the deletion of one znode keeps a child that appears after its check (%s)',
  async (appears) => {
    const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
    ensemble.put('/a', 'value');
    ensemble.after = (operation, path) => {
      if (!appears || operation !== 'getACL' || path !== '/a') return;
      ensemble.after = () => undefined;
      ensemble.put('/a/late', null);
    };
    const at = createLiveEnsembleSubtreeRef(ensemble.source(), '/a');
    const { items } = await runTransferJob({ kind: 'delete', at, isLeaf: true });
    expect([items.map(({ action }) => action), ensemble.nodes.has('/a/late')]).toEqual([
      [appears ? 'leave' : 'remove'],
      appears,
    ]);
  },
);
