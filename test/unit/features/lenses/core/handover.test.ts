/**
 * A leader's znode is briefly missing during every planned handover. These tests check that no lens reports this as an
 * outage.
 */

import { describe, expect, test } from 'vitest';
import { BUILT_IN_LENSES } from '#features/lenses/core/built-in.ts';
import { LENS_READ_BUDGETS, LensReader, type LensZnodeSource } from '#features/lenses/core/kit/reader.ts';
import { readLensReport } from '#features/lenses/core/read-report.ts';
import { listLensProblemCodes } from '#test/support/products/problems.ts';
import { loadProductRecording, createFixtureLensSource, omitSubtrees } from '#test/support/products/tree-fixture.ts';

describe.each([
  ['hdfs', /\/Active(StandbyElectorLock|BreadCrumb)$/, 'noCandidate'],
  ['yarn', /\/ActiveStandbyElectorLock$/, 'noManager'],
  ['hbase', /\/master$/, 'noMaster'],
  ['helix', /\/CONTROLLER\/LEADER$/, 'noController'],
])('the %s lens on a live ensemble', (id, leaderPaths, outage) => {
  async function readWithLeaderMissingFor(missingMs: number) {
    const { scene, expected } = loadProductRecording(`${id}-healthy`);
    const vacant = createFixtureLensSource(
      omitSubtrees(scene, ...Object.keys(scene).filter((path) => leaderPaths.test(path))),
    );
    const healthy = createFixtureLensSource(scene);
    let waitedMs = 0;
    const current = (): LensZnodeSource => (waitedMs < missingMs ? vacant : healthy);
    const source: LensZnodeSource = {
      ...healthy,
      stat: (path) => current().stat(path),
      listChildren: (path, stat) => current().listChildren(path, stat),
      read: (path, stat) => current().read(path, stat),
      sleep: (ms) => Promise.resolve(void (waitedMs += ms)),
    };
    const lens = BUILT_IN_LENSES.find((each) => each.id === id)!;
    const problems = listLensProblemCodes(
      await readLensReport(new LensReader(source, LENS_READ_BUDGETS.first), lens, expected!.root),
    );
    return { problems, waitedMs };
  }

  test.each([0, 500])('reports nothing if the leader is missing for %i ms', async (missingMs) => {
    expect(await readWithLeaderMissingFor(missingMs)).toEqual({ problems: [], waitedMs: missingMs });
  });

  test('reports an outage after two seconds', async () => {
    expect(await readWithLeaderMissingFor(Infinity)).toEqual({ problems: [outage], waitedMs: 2_000 });
  });
});
