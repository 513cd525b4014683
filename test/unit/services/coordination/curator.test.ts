/** Replays the trees that test/products/curator.test.ts recorded from Curator's own recipes. */

import { expect, test } from 'vitest';
import { findAll } from '../../../../src/features/coordination/service/finder.ts';
import type { FindPlaces } from '../../../../src/features/coordination/service/report.ts';
import { recorded } from '../../../support/products/scene.ts';
import { CONTEXT, listFindings, listRecipes, searchTree, toTree } from './report.ts';

test('the healthy recipes have the holders that Curator reported, and no finding', async () => {
  const { scene, says } = recorded<unknown>('curator-healthy');
  const report = await searchTree(toTree(scene));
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
    const { scene, says } = recorded<string[]>(`curator-${scenario}`);
    const killed = Object.values(scene).find(({ data }) => Buffer.from(data).toString() === 'victim')?.session;
    const findPlaces: FindPlaces = (sessions) => {
      const locate = (session: bigint) => ({
        session,
        address: null,
        server: null,
        expiresAtMs: null,
        connected: session !== killed,
      });
      return Promise.resolve({ at: new Map(sessions.map((session) => [session, locate(session)])), setting: null });
    };
    expect(listFindings(await findAll(toTree(scene), '/', { ...CONTEXT, findPlaces }))).toEqual(says);
  },
);
