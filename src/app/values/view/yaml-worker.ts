/**
 * The entry point of the worker that checks edited values. It replies to a YAML text with its first error, and to a
 * `DuplicateKeyRequest` with the key. Null means that there is none.
 */

import { findNewDuplicateKey, type DuplicateKeyRequest } from '#core/values/syntax/duplicate-keys.ts';
import { findYamlProblem } from '#core/values/syntax/yaml-syntax.ts';

self.addEventListener('message', ({ data }: MessageEvent<string | DuplicateKeyRequest>) =>
  self.postMessage(typeof data === 'string' ? findYamlProblem(data) : findNewDuplicateKey(data)),
);
