/** Reads a running product through its lens as if time had passed, so that tests need not wait out grace periods. */

import type { LensFinding, LensReport } from '../../../src/features/lenses/contract.ts';
import type { ZooKeeper } from '../../../src/hosts/library/client.ts';
import type { Lens } from '../../../src/features/lenses/core/kit/lens.ts';
import { BOUNDS, Reader, type LensSource } from '../../../src/features/lenses/core/kit/reader.ts';
import { readProduct } from '../../../src/features/lenses/core/read.ts';
import { createCancel } from '../../../src/core/tasks/cancel.ts';

export interface ReadingOptions {
  /** The lens reads the current znodes as if they had stayed unchanged for this long. */
  readonly afterMs?: number;
  readonly owners?: LensSource['owners'];
}

export function readLens(
  client: ZooKeeper,
  lens: Lens,
  root: string,
  { afterMs = 0, owners = () => Promise.resolve(new Map()) }: ReadingOptions = {},
): Promise<LensReport | null> {
  const source: LensSource = {
    stat: async (path) => (await client.exists(path)).stat,
    names: async (path) => (await client.getChildren(path)).children,
    read: (path) => client.getData(path),
    owners,
    hasEphemerals: true,
    atMs: Date.now() + afterMs,
    signal: createCancel().signal,
  };
  return readProduct(new Reader(source, BOUNDS.first), lens, root);
}

export function findByCode(report: LensReport | null, code: string): LensFinding {
  const finding = report?.findings.find((each) => each.code === code);
  if (finding) return finding;
  throw new Error(`The lens reports no ${code}, only: ${report?.findings.map((each) => each.code).join(', ')}.`);
}

/** Returns the commands that a finding suggests, in order. */
export const listCommands = (report: LensReport | null, code: string): string[] =>
  findByCode(report, code).steps.flatMap(({ command }) => command ?? []);
