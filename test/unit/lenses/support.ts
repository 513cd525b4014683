import type { LensReport } from '../../../src/features/lenses/contract.ts';
import { reportJson } from '../../../src/features/lenses/cli/lens-text.ts';
import { BUILT_IN } from '../../../src/features/lenses/core/built-in.ts';
import { BOUNDS, Reader, type Bound } from '../../../src/features/lenses/core/kit/reader.ts';
import { readProduct } from '../../../src/features/lenses/core/read.ts';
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

/** Returns the report in English, with the full text of each finding under its code in `says`. */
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
