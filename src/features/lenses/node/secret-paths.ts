/** Recognises the znodes in which a product keeps secrets, for output that cannot wait for the product's detection. */

import { matchesBelowAnyRoot } from '../core/kit/patterns.ts';
import { listSecretPatterns, loadLenses } from '../service/lens-registry.ts';
import { createCustomLensFolder } from './lens-folder.ts';

/** The test errs towards secrets, and sends no request. */
export async function loadSecretPathTest(dataDirectory: string): Promise<(path: string) => boolean> {
  const { lenses } = await loadLenses(createCustomLensFolder(dataDirectory));
  const patterns = lenses.flatMap(listSecretPatterns);
  return (path) => patterns.some((pattern) => matchesBelowAnyRoot(pattern, path));
}
