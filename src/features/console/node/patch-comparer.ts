/** Creates what `diff --patch` and `--ignore-field` need. It has the parsers and the lenses, so it loads on demand. */

import type { PatchRequest, ValueComparer } from '#core/transfer/values/ports.ts';
import { createPatchComparer } from '#core/transfer/values/value-comparers.ts';
import { loadSecretPathTest } from '../../lenses/node/secret-paths.ts';

export async function loadPatchComparer(request: PatchRequest, dataDirectory: string): Promise<ValueComparer> {
  return createPatchComparer({ ...request, isSecretPath: await loadSecretPathTest(dataDirectory) });
}
