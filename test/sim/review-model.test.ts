/** Runs the model of the review on the simulated server. test/e2e/rig-review.test.ts runs it on Apache's. */
// @module-tag slow

import { expect, test } from 'vitest';
import { encodeUtf8 } from '../../src/core/base/utf8.ts';
import { pickValueForRegularOrSoakRun } from '../support/soak.ts';
import { createProfileDraft } from '../unit/app/shared/service/service-harness.ts';
import { MODEL_USERS, runReviewScenario, toProfileAuth, type ReviewWorld } from './review/model.ts';
import { SUPERUSER_CREDENTIALS } from './undo/network.ts';
import { UndoSimulation } from './undo/world.ts';

const SEEDS = Number(process.env['ZOOSCOPE_SEEDS'] ?? pickValueForRegularOrSoakRun({ regular: 80, soak: 2_000 }));
const ONLY_SEED = process.env['ZOOSCOPE_SEED'];

async function startWorld(): Promise<ReviewWorld> {
  const simulation = await UndoSimulation.start();
  await simulation.run(simulation.other.addAuth('digest', encodeUtf8(SUPERUSER_CREDENTIALS)));
  const connections = new Map<string | null, string>();
  for (const user of new Set(MODEL_USERS)) {
    const draft = createProfileDraft({ name: `${user}`, connectString: 'zk:2181', auth: toProfileAuth(user) });
    const profileId = (await simulation.call('profiles.save', draft)).id;
    connections.set(user, (await simulation.call('connections.open', { profileId })).connectionId);
  }
  return {
    superuser: simulation.other,
    run: (request) => simulation.run(request),
    call: (name, params) => simulation.call(name, params),
    awaitJob: (job) => simulation.awaitJob(job),
    getConnectionId: (user) => connections.get(user)!,
  };
}

test('the server ends up as the review showed, and a superuser confirms what is called identical', async () => {
  if (ONLY_SEED !== undefined) return void (await runReviewScenario(await startWorld(), Number(ONLY_SEED)));
  const seen: string[] = [];
  for (let seed = 1; seed <= SEEDS; seed++) seen.push(...(await runReviewScenario(await startWorld(), seed)));
  const expected = [
    ...['created', 'updated', 'deleted', 'no differences', 'unknown and equal', 'unknown and different'],
    ...['aclMasked', 'aclNotCopied', 'widerThanParent', 'widensAccess', 'unreadable', 'notExported'],
  ];
  expect(expected.filter((each) => !seen.includes(each))).toEqual([]);
});
