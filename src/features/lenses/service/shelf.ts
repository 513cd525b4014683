/** All lenses: those that come with the app, and people's own. Files are read anew each time, so that an edit counts at once. */

import type { ProductSearch } from '../contract.ts';
import { BUILT_IN } from '../core/built-in.ts';
import type { Lens } from '../core/kit/lens.ts';
import { parseLensFile } from '../core/custom/lens-file.ts';
import { ownLens } from '../core/custom/own-lens.ts';
import { ServiceKey } from '../../../app/service/service-registry.ts';

/** The folder of people's own lenses. */
export interface LensFolder {
  readonly path: string;
  /** Each file with its text, or why it cannot be read. A folder that is not there has none. */
  files(): Promise<readonly ({ readonly file: string } & ({ readonly text: string } | { readonly problem: string }))[]>;
}

/** The folder of user-defined lenses, if the host has one. */
export const LENS_FOLDER = new ServiceKey<LensFolder | undefined>('lens folder');

export interface Shelf {
  readonly lenses: readonly Lens[];
  readonly own: ProductSearch['own'];
}

/** A file that is wrong is named with its problem, and spoils no other. */
export async function loadLenses(folder: LensFolder | undefined): Promise<Shelf> {
  const lenses = [...BUILT_IN];
  const problems = [];
  for (const entry of (await folder?.files()) ?? []) {
    const id = entry.file.replace(/\.jsonc?$/i, '').toLowerCase();
    const parsed = 'text' in entry ? parseLensFile(entry.text) : entry.problem;
    if (typeof parsed === 'string') problems.push({ file: entry.file, problem: parsed });
    else if (lenses.some((lens) => lens.id === id))
      problems.push({ file: entry.file, problem: `there is a lens called ${id} already: rename the file` });
    else lenses.push(ownLens(id, parsed));
  }
  return {
    lenses,
    own: { folder: folder?.path ?? '', names: lenses.slice(BUILT_IN.length).map(({ name }) => name), problems },
  };
}
