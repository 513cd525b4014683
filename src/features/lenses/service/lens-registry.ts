/**
 * Loads the built-in lenses and the user's custom lenses. The files are read on every load, so that an edit takes
 * effect immediately.
 */

import type { ProductDetectionResult } from '../contract.ts';
import { BUILT_IN_LENSES } from '../core/built-in.ts';
import type { Lens } from '../core/kit/lens.ts';
import { toTextFields, type MessageText } from '#core/base/keyed-message.ts';
import { lensFileMessages } from '../core/custom/messages.ts';
import { parseCustomLensFile } from '../core/custom/lens-file.ts';
import { createCustomLens } from '../core/custom/custom-lens.ts';
import { ServiceKey } from '#app/shared/service/service-registry.ts';

/** A file has its text, or the reason why it is unreadable. One with an invalid encoding has both. */
type CustomLensFile = { readonly file: string } & (
  { readonly text: string; readonly problem?: undefined } | { readonly text?: string; readonly problem: MessageText }
);

/** The folder that holds the user's custom lens files. */
export interface CustomLensFolder {
  readonly path: string;
  /** A missing folder has no files. */
  files(): Promise<readonly CustomLensFile[]>;
}

/** The service key for the folder of custom lenses. The value is undefined if the host has no such folder. */
export const CUSTOM_LENS_FOLDER_KEY = new ServiceKey<CustomLensFolder | undefined>('lens folder');

export interface LensRegistry {
  readonly lenses: readonly Lens[];
  readonly own: ProductDetectionResult['own'];
  /** The invalid files that would mark znodes as secret. */
  readonly ignoredSecrets: readonly { readonly file: string; readonly problem: MessageText }[];
}

const SECRET_MARK = /\bsecret["']?\s*:\s*["']?true/i;

/** Loads all lenses. An invalid file is reported with its problem, and does not affect the others. */
export async function loadLenses(folder: CustomLensFolder | undefined): Promise<LensRegistry> {
  const lenses = [...BUILT_IN_LENSES];
  const invalid = [];
  for (const entry of (await folder?.files()) ?? []) {
    const id = entry.file.replace(/\.jsonc?$/i, '').toLowerCase();
    const parsed = entry.problem === undefined ? parseCustomLensFile(entry.text) : { problem: entry.problem };
    if ('problem' in parsed) invalid.push({ ...entry, problem: parsed.problem });
    else if (lenses.some((lens) => lens.id === id))
      invalid.push({ ...entry, problem: lensFileMessages.duplicateName({ name: id }) });
    else lenses.push(createCustomLens(id, parsed));
  }

  const problems = invalid.map(({ file, problem }) => ({ file, ...toTextFields('problem', problem) }));
  return {
    lenses,
    own: { folder: folder?.path ?? '', names: lenses.slice(BUILT_IN_LENSES.length).map(({ name }) => name), problems },
    ignoredSecrets: invalid.filter(({ text = '' }) => SECRET_MARK.test(text)),
  };
}

export const listSecretPatterns = ({ nodes }: Lens): string[] =>
  nodes.filter(([, , value]) => value === 'secret').map(([pattern]) => pattern);
