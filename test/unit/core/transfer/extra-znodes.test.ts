/** Tests that a job deletes extra znodes last, also beyond its memory limit and after an interruption. */

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { MAX_HELD_BYTES } from '#core/transfer/write/extra-znodes.ts';
import {
  createExportFileSubtreeRef,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  MemoryAppendLog,
  MemoryExportFile,
  runTransferJob,
  startTransferJob,
} from './engine-helpers.ts';
import { createInMemoryExportInput } from './memory-export.ts';

function createMirror(extras = 1_200, data: Uint8Array | null = null) {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  ensemble.server.host = 'zk';
  for (const path of ['/s', '/s/a', '/s/z', '/t', '/t/a', '/t/m']) ensemble.put(path, path.length > 2 ? path : null);
  for (let at = 0; at < extras; at++) ensemble.put(`/t/m/${at}`, data);
  ensemble.put('/t/z', '/t/z');
  const live = (path: string) => createLiveEnsembleSubtreeRef(ensemble.source({ name: 'zk' }), path);
  const spec = {
    kind: 'write',
    from: live('/s'),
    to: live('/t'),
    policy: 'overwrite',
    removeExtra: true,
    only: null,
  } as const;
  const restore = ({ bytes }: MemoryExportFile) =>
    runTransferJob({
      ...spec,
      from: createExportFileSubtreeRef(createInMemoryExportInput(bytes, 5_000)),
      policy: 'unchanged',
    });
  return { ensemble, spec, restore };
}

test('extra znodes that do not fit in memory are deleted after the last write', async () => {
  const { ensemble, spec } = createMirror(65, new Uint8Array(MAX_HELD_BYTES / 64));
  const { items } = await runTransferJob(spec);
  expect(items.slice(0, 3).map(({ action }) => action)).toEqual(['change', 'change', 'remove']);
  expect(ensemble.dump('/t')).toEqual(ensemble.dump('/s'));
});

test(
  'a job that is cancelled while it deletes resumes there, and its archive restores both runs',
  { tags: 'slow' },
  async () => {
    const { ensemble, spec, restore } = createMirror();
    const before = ensemble.dump('/t');
    const archive = new MemoryExportFile();
    const log = new MemoryAppendLog();
    const { job } = startTransferJob({ ...spec, archive }, { nodesPerSecondMax: 2_000 }, { log });
    ensemble.after = () => void (ensemble.nodes.size < 650 && job.cancel());
    expect((await job.run()).state).toBe('cancelled');
    await runTransferJob({ ...spec, archive }, {}, { log });
    expect(ensemble.dump('/t')).toEqual(ensemble.dump('/s'));
    await restore(archive);
    expect(ensemble.dump('/t')).toEqual(before);
  },
);

test.each([
  ['71799958', true],
  ['71799958', false],
  ['b38d5c57', true],
  ['b38d5c57', false],
  ['31b51295', true],
  ['31b51295', false],
])(
  'the archive of a job that %s left unfinished restores the tree (resumed: %s)',
  { tags: 'slow' },
  async (commit, resumes) => {
    const { ensemble, spec, restore } = createMirror();
    const before = ensemble.dump('/t');
    const file = readFileSync(new URL(`../../../vectors/stored/${commit}/mirror.json.gz`, import.meta.url));
    const stored = JSON.parse(gunzipSync(file).toString()) as { log: string[]; archive: string; deleted: string[] };
    const archive = new MemoryExportFile();
    await archive.write(encodeUtf8(stored.archive));
    await archive.checkpoint();
    ensemble.set('/t/a', encodeUtf8('/s/a'));
    // Only the oldest release deleted before its last write.
    if (commit !== '71799958') ensemble.set('/t/z', encodeUtf8('/s/z'));
    for (const path of stored.deleted) ensemble.remove(path);
    if (resumes) {
      const { end } = await runTransferJob({ ...spec, archive }, {}, { log: new MemoryAppendLog(stored.log) });
      expect([end.failure, end.progress.counts.leave, ensemble.dump('/t')]).toEqual([null, 0, ensemble.dump('/s')]);
    }
    await restore(archive);
    expect(ensemble.dump('/t')).toEqual(before);
  },
);
