/** Recognises the znodes that a custom lens marks as secrets, for output that cannot wait for the product's detection. */

import { createSecretPathTest } from '../service/secret-patterns.ts';
import { createCustomLensFolder } from './lens-folder.ts';

export const loadSecretPathTest = (dataDirectory: string): Promise<(path: string) => boolean> =>
  createSecretPathTest(createCustomLensFolder(dataDirectory));
