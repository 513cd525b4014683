/** Tests recipe detection on znode trees that were recorded from real Curator recipes. */

import { expect, test } from 'vitest';
import { findAllRecipesInMemory } from '../../../../../src/features/coordination/service/recipe-finder.ts';
import type { SessionLocator } from '../../../../../src/features/coordination/service/report.ts';
import { loadRecording } from '../../../../support/products/tree-fixture.ts';
import { FINDER_CONTEXT, listFindings, listRecipes, findRecipesInTree, sceneToMemoryTree } from './finder-helpers.ts';

test('the healthy recipes have the holders that Curator reported, and no finding', async () => {
  const { scene, says } = loadRecording<unknown>('curator-healthy');
  const report = await findRecipesInTree(sceneToMemoryTree(scene));
  const actual = report.found.map(({ path, kind, holders }) => [path, [kind, holders.map(({ who }) => who).sort()]]);
  expect(Object.fromEntries(actual)).toEqual(says);
  expect(report.findings).toEqual([]);
  expect(listRecipes(report).filter((line) => !line.endsWith('confirmed'))).toEqual([
    '/healthy/barrier barrier inferred',
    '/healthy/tasks queue inferred',
    '/healthy/workers group inferred',
  ]);
  expect(scene['/healthy/idle-semaphore/locks']).toBeUndefined();
});

test.each(['leftover', 'deadlock', 'mixed', 'claims', 'piled', 'stuck', 'killed'])(
  'the scenario %s has the findings that the running recipes had',
  async (scenario) => {
    const { scene, says } = loadRecording<string[]>(`curator-${scenario}`);
    const killed = Object.values(scene).find(({ data }) => Buffer.from(data).toString() === 'victim')?.session;
    const findPlaces: SessionLocator = (sessions) => {
      const locate = (session: bigint) => ({
        session,
        address: null,
        server: null,
        expiresAtMs: null,
        connected: session !== killed,
      });
      return Promise.resolve({ at: new Map(sessions.map((session) => [session, locate(session)])), setting: null });
    };
    expect(
      listFindings(await findAllRecipesInMemory(sceneToMemoryTree(scene), '/', { ...FINDER_CONTEXT, findPlaces })),
    ).toEqual(says);
  },
);
