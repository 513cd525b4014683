/** Checks YAML in a worker, because the parser is large and needs seconds for a megabyte. */

import type { YamlFault } from '../core/yaml-syntax.ts';
import { createWorkerQueue } from './worker-queue.ts';

/** Resolves to `unchecked` if the check failed or ran out of time. Never rejects. */
export type YamlChecker = (text: string) => Promise<YamlFault | 'unchecked' | null>;

export const YAML_CHECK_TIMEOUT_MS = 10_000;

export function createYamlChecker(startWorker: () => Worker): YamlChecker {
  const check = createWorkerQueue<string, YamlFault | null>(startWorker, YAML_CHECK_TIMEOUT_MS);
  return (text) => check(text).then((result) => (result === 'unfinished' ? 'unchecked' : result));
}

export const checkYamlInWorker = createYamlChecker(
  () => new Worker(new URL('./yaml-worker.ts', import.meta.url), { type: 'module' }),
);
