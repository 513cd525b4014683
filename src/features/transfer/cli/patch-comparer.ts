/** Creates what `diff --patch` and `--ignore-field` need. It has the parsers and the lenses, so it loads on demand. */

import { addRelativeZnodes } from '#core/model/ignored-fields.ts';
import type { ValueComparer } from '#core/transfer/values/ports.ts';
import { createPatchComparer } from '#core/transfer/values/value-comparers.ts';
import { loadSecretPathTest } from '../../lenses/node/secret-paths.ts';
import type { TransferOperationAndOperands } from './parsed-command.ts';

export async function loadPatchComparer(
  { a, b, patch, ignoredFields = [] }: Extract<TransferOperationAndOperands, { verb: 'diff' }>,
  dataDirectory: string,
): Promise<ValueComparer> {
  const roots = [a, b].flatMap((side) => (side.kind === 'live' ? [side.path] : []));
  return createPatchComparer({
    patch: patch === true,
    ignoredFields: addRelativeZnodes(ignoredFields, roots),
    isSecretPath: await loadSecretPathTest(dataDirectory),
  });
}
