import type { LensReport } from '../../../src/contract/lenses.ts';
import { reportJson } from '../../../src/hosts/cli/lens/lens-text.ts';
import { BUILT_IN } from '../../../src/lenses/built-in.ts';
import { BOUNDS, Reader, type Bound } from '../../../src/lenses/kit/reader.ts';
import { readProduct } from '../../../src/lenses/read.ts';
import { sourceOf, type Scene, type SceneOptions } from '../../support/products/scene.ts';
import { ROOTS, type LensId } from '../../support/products/trees.ts';

export const reportOf = (
  id: LensId,
  scene: Scene,
  options: SceneOptions = {},
  bound: Bound = BOUNDS.first,
): Promise<LensReport | null> =>
  readProduct(
    new Reader(sourceOf(scene, options), bound),
    BUILT_IN.find((lens) => lens.id === id)!,
    ROOTS[id],
  );

/** A report in English, with all words of each finding by its code. */
export async function seen(id: LensId, scene: Scene, options?: SceneOptions) {
  const report = reportJson((await reportOf(id, scene, options))!);
  const says = Object.fromEntries(
    report.findings.map(({ code, title, text, steps }) => [
      code,
      [`${title}.`, text, ...steps.flatMap((step) => [step.text, step.command ?? ''])].join(' '),
    ]),
  );
  return {
    ...report,
    says,
    codes: Object.keys(says),
    rows: (table: string) => report.tables[table]!.map(({ cells }) => cells),
  };
}
