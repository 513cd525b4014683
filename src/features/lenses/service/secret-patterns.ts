import { UsageError } from '#core/model/errors.ts';
import { BUILT_IN_LENSES } from '../core/built-in.ts';
import { lensFileMessages } from '../core/custom/messages.ts';
import { matchesBelowAnyRoot } from '../core/kit/patterns.ts';
import { listSecretPatterns, loadLenses, type CustomLensFolder } from './lens-registry.ts';

/**
 * Recognises the znodes that a custom lens marks as secrets. The test errs towards secrets, and sends no request.
 * `isSecretValue` knows those of the built-in lenses.
 *
 * @throws UsageError FileFailed if a custom lens that marks secrets is invalid.
 */
export async function createSecretPathTest(folder: CustomLensFolder | undefined): Promise<(path: string) => boolean> {
  const { lenses, own, ignoredSecrets } = await loadLenses(folder);
  const [ignored] = ignoredSecrets;
  if (ignored !== undefined) {
    const { file, problem } = ignored;
    throw new UsageError('FileFailed', lensFileMessages.secretsIgnored({ file, folder: own.folder, problem }));
  }

  const patterns = lenses.filter((lens) => !BUILT_IN_LENSES.includes(lens)).flatMap(listSecretPatterns);
  return (path) => patterns.some((pattern) => matchesBelowAnyRoot(pattern, path));
}
