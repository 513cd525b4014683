import { matchesBelowAnyRoot } from '../core/kit/patterns.ts';
import { listSecretPatterns, loadLenses, type CustomLensFolder } from './lens-registry.ts';

/** Recognises the znodes in which a product keeps secrets. The test errs towards secrets, and sends no request. */
export async function createSecretPathTest(folder: CustomLensFolder | undefined): Promise<(path: string) => boolean> {
  const patterns = (await loadLenses(folder)).lenses.flatMap(listSecretPatterns);
  return (path) => patterns.some((pattern) => matchesBelowAnyRoot(pattern, path));
}
