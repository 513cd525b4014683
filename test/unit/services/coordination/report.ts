/** Runs the search of `zooscope locks` on a tree in memory. */

import type { CoordinationReport } from '../../../../src/features/coordination/contract.ts';
import { findKnown, type About, type Hints } from '../../../../src/features/coordination/service/finder.ts';
import { NOW_MS, type Scene } from '../../../support/products/scene.ts';
import { Tree } from './tree.ts';

export const CONTEXT: About = {
  findPlaces: () => Promise.resolve({ at: new Map(), setting: null }),
  nowMs: NOW_MS,
  signal: new AbortController().signal,
};

export const searchTree = (tree: Tree, hints: Hints = {}, context: Partial<About> = {}): Promise<CoordinationReport> =>
  findKnown(tree, null, { ...CONTEXT, ...context }, hints);

/** Converts a product's recorded or planted znodes. */
export function toTree(scene: Scene): Tree {
  const tree = new Tree({ '/': {} });
  for (const [path, { data, session = 0n, ageMs = 60_000, cversion }] of Object.entries(scene))
    tree.add(path, { value: data, session, ctimeMs: NOW_MS - ageMs, ...(cversion === undefined ? {} : { cversion }) });
  return tree;
}

/** One line per recipe: its path, kind, confidence and product. */
export const listRecipes = ({ found }: CoordinationReport): string[] =>
  found.map(({ path, kind, confidence, product }) => [path, kind, confidence, product?.lens ?? []].flat().join(' '));

/** One line per finding: its code, tone, confidence and action. */
export const listFindings = ({ findings }: CoordinationReport): string[] =>
  findings.map(({ code, tone, confidence, repair }) => `${code} ${tone} ${confidence} ${repair}`);
