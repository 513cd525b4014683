/** Checks YAML and finds duplicate keys in a worker, because the parsers are large and need seconds for a megabyte. */

import type { DuplicateKeyChecker, SyntaxParsers, YamlChecker } from '#core/values/syntax/value-syntax.ts';
import { createWorkerQueue } from './worker-queue.ts';

export const YAML_CHECK_TIMEOUT_MS = 10_000;

/** Both checks share one worker, whose reply depends on the type of the request. */
export function createYamlChecker(startWorker: () => Worker): YamlChecker & DuplicateKeyChecker {
  const call = createWorkerQueue<unknown, unknown>(startWorker, YAML_CHECK_TIMEOUT_MS);
  const check = (request: unknown) => call(request).then((result) => (result === 'unfinished' ? 'unchecked' : result));
  return check as YamlChecker & DuplicateKeyChecker;
}

const checkYamlInWorker = createYamlChecker(
  () => new Worker(new URL('./yaml-worker.ts', import.meta.url), { type: 'module' }),
);
export const checkDuplicateKeysInWorker: DuplicateKeyChecker = checkYamlInWorker;

export const WINDOW_PARSERS: SyntaxParsers = {
  checkYaml: checkYamlInWorker,
  // The parser is not part of the script that starts the window.
  checkXml: (text) =>
    import('#core/values/syntax/xml-text.ts').then(
      (xml) => xml.findXmlSyntaxProblem(text),
      () => 'unchecked',
    ),
};
