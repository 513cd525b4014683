/** A fake ensemble with the znode /app, for jobs that read or write configuration files. */

import { expect } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import type { ConfigFormat, KeyLayout } from '#core/model/config-formats.ts';
import type { JobOptions, JobSpec, SubtreeRef } from '#core/transfer/api.ts';
import {
  createExportFileSubtreeRef,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  MemoryExportFile,
  runTransferJob,
} from './engine-helpers.ts';
import { createInMemoryExportInput } from './memory-export.ts';

const ALICE = { scheme: 'digest', id: 'alice:hash' };
export const PRIVATE = [{ perms: 31, id: ALICE }];
type WriteSpec = Extract<JobSpec, { kind: 'write' }>;

export function createApp(znodes: Iterable<readonly [string, string | Uint8Array | null]> = []) {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  ensemble.put('/app', '');
  for (const [path, data] of znodes) ensemble.put(`/app/${path}`, data);
  const at = (path = '/app') => createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE] }), path);
  const toImport = (from: SubtreeRef, spec: Partial<WriteSpec> = {}): WriteSpec => ({
    ...{ kind: 'write', from, to: at(), policy: 'overwrite', removeExtra: false, only: null },
    ...spec,
  });
  return {
    ensemble,
    at,
    toImport,
    import: (from: SubtreeRef, spec?: Partial<WriteSpec>) => runTransferJob(toImport(from, spec)),
    async export(format: ConfigFormat, options: Partial<JobOptions> = {}, prefersAscii = false) {
      const to = Object.assign(new MemoryExportFile(), { prefersAscii });
      const run = await runTransferJob({ kind: 'export', from: at(), to, format }, options);
      return { ...run, text: decodeUtf8(to.bytes) };
    },
    read(root = '/app'): Record<string, string | null> {
      const below = [...ensemble.nodes].filter(([path]) => path.startsWith(`${root}/`));
      return Object.fromEntries(
        below.map(([path, { data }]) => [path.slice(root.length + 1), data && decodeUtf8(data)]),
      );
    },
  };
}

export const toFile = (
  format: ConfigFormat,
  text: string,
  below = '',
  document?: number,
  keys?: KeyLayout,
): SubtreeRef =>
  createExportFileSubtreeRef(
    { ...createInMemoryExportInput(encodeUtf8(text), 4096), config: { format, document, keys } },
    below,
  );

export async function listDifferences(a: SubtreeRef, b: SubtreeRef): Promise<string[]> {
  const { end, items } = await runTransferJob({ kind: 'compare', a, b });
  expect(end.failure).toBeNull();
  return items.flatMap(({ action, path }) => (action === 'same' ? [] : `${action} ${path}`));
}
