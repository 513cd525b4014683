/** Selects the test files of the core level, and those of one shard of the full level. See test/README.md. */
import { createFilter } from 'vite';
import type { SuiteFile } from './summary.mjs';

/**
 * What must pass before a change is merged, in addition to `npm test`. Each entry is a pattern for files in test/,
 * without `.test.ts`.
 */
export const CORE_LEVEL = [
  // The journey, and the first start in a browser and in Electron.
  'e2e/{main-workflow,first-run}',
  'desktop/first-start',
];

export type FileSelector = (file: SuiteFile, index: number) => boolean;

const isListed = createFilter(
  CORE_LEVEL.map((pattern) => `test/${pattern}.test.ts`),
  null,
  { resolve: false },
);

/** The suite `electron-runtime` only repeats other files in a second runtime. */
export const isInCoreLevel = ({ suite, path }: SuiteFile): boolean => suite !== 'electron-runtime' && isListed(path);

/** Returns null unless the text is a shard, such as `2/4`. */
export function parseShard(shard: string): FileSelector | null {
  const [, number = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(shard)?.map(Number) ?? [];
  return number >= 1 && number <= count ? (_, index) => index % count === number - 1 : null;
}
