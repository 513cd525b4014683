/**
 * Tests the stop gate over random configurations and faults. The judge is the ensemble itself: after an approved stop,
 * with the faults still in place, it must commit a write.
 */
// @module-tag slow

import { expect, test, vi } from 'vitest';
import { randomIntBelow, createSeededRandom, type Random } from '#core/base/random.ts';
import { decideStopVerdict } from '#features/maintenance/core/stop-verdict.ts';
import { observeEnsemble } from '#features/maintenance/service/observe-ensemble.ts';
import { observeUntil } from '#features/maintenance/service/wait-until.ts';
import { isSoakTestRun, pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import type { SimEnsembleMember } from './ensemble/sim-member.ts';
import { ADMIN_HOST, MaintenanceWorld, type SimulatedEnsembleShape } from './maintenance-world.ts';

vi.setConfig({ testTimeout: 3_600_000 });

const listSeeds = (counts: { regular: number; soak: number }): number[] =>
  Array.from({ length: pickValueForRegularOrSoakRun(counts) }, (_, index) => index + 1);
const pick = <T>(random: Random, items: readonly T[]): T => items[randomIntBelow(random, items.length)] as T;

function createShape(seed: number): SimulatedEnsembleShape {
  const random = createSeededRandom(seed + 1_000_000);
  const voters = pick(random, [2, 3, 3, 4, 5, 5, 6]);
  const ids = Array.from({ length: voters }, (_, index) => index + 1);
  const groupCount = Math.min(voters, pick(random, [0, 0, 0, 1, 2, 3]));
  const groups = Array.from(
    { length: groupCount },
    (_, group) => `group.${group + 1}=${ids.filter((id) => id % groupCount === group).join(':')}`,
  );
  const weights = ids.map((id) => `weight.${id}=${id === 1 ? 1 : pick(random, [0, 1, 1, 1, 2, 3])}`);
  return {
    voters,
    observers: pick(random, [0, 0, 1, 2]),
    groupLines: groupCount === 0 ? [] : [...groups, ...weights],
    hasClientPorts: randomIntBelow(random, 2) === 0,
    settings: [
      `localSessionsEnabled=${randomIntBelow(random, 3) === 0}`,
      `4lw.commands.whitelist=${pick(random, ['srvr', 'srvr', '*'])}`,
    ],
  };
}

/** Returns a connection string's hosts: all servers, some of them, or all with one of them twice. */
function pickHosts({ random, members }: MaintenanceWorld): string[] {
  const all = members.map(({ host }) => host);
  return pick(random, [all, all, [pick(random, all)], [...all, pick(random, all)]]);
}

/** A broken link between two followers is missing: no server reveals it before the next election. */
function injectFault(world: MaintenanceWorld): void {
  const { random, network, members, leader } = world;
  const victim = randomIntBelow(random, 4) === 0 && leader !== undefined ? leader : pick(random, members);
  const separate = (side: readonly SimEnsembleMember[]): void => {
    for (const inside of side)
      for (const other of members) if (!side.includes(other)) network.partition(inside.host, other.host);
  };
  pick(random, [
    () => victim.crash(false, false),
    () => victim.crash(true, true),
    () => victim.stall(1e9),
    () => separate([victim]),
    () => separate([victim, pick(random, members)]),
    () => network.partition(victim.host, ADMIN_HOST),
    () => {
      victim.crash(false, false);
      victim.start();
    },
  ])();
}

test('the gate never approves a stop after which the ensemble cannot commit', async () => {
  const counts = { approved: 0, refused: 0 };
  for (const seed of listSeeds({ regular: 8, soak: 1_000 })) {
    const world = new MaintenanceWorld(seed, createShape(seed));
    const { random, members } = world;
    await world.run(async () => {
      for (let faults = randomIntBelow(random, 3); faults > 0; faults--) {
        injectFault(world);
        await world.sleep(pick(random, [0, 0, 300, 2_000, 8_000]));
      }
      const probe = world.createProbe(pickHosts(world));
      let injectsDuringCheck = randomIntBelow(random, 3) === 0;
      const observation = await observeEnsemble({
        ...probe,
        openSession(server, isAnonymous) {
          if (injectsDuringCheck) injectFault(world);
          injectsDuringCheck = false;
          return probe.openSession(server, isAnonymous);
        },
      });
      const approved = members.filter(({ sid }) => decideStopVerdict(observation, sid).verdict === 'safe');
      counts.approved += approved.length;
      counts.refused += members.length - approved.length;
      if (approved.length === 0) return;
      // Stopping a running voter is the case that can go wrong.
      const running = approved.filter(({ observer, mode }) => !observer && mode !== 'down');
      const target = pick(random, running.length > 0 ? running : approved);
      target.crash(false, false);
      expect(await world.acceptsWrite(), `seed ${seed}: the stop of server ${target.sid} was approved`).toBe(true);
    });
  }
  expect(Math.min(counts.approved, counts.refused)).toBeGreaterThan(isSoakTestRun ? 1_000 : 0);
});

test('in a healthy ensemble, the gate approves a stop exactly if the ensemble survives it', async () => {
  for (const seed of listSeeds({ regular: 3, soak: 200 })) {
    const world = new MaintenanceWorld(seed, createShape(seed));
    await world.run(async () => {
      const target = pick(world.random, world.members);
      const observation = await observeUntil(
        world.createProbe(pickHosts(world)),
        10_000,
        undefined,
        ({ members, isStable }) => isStable && members?.every(({ state }) => state === 'synced') === true,
      );
      const { verdict } = decideStopVerdict(observation, target.sid);
      target.crash(false, false);
      expect(verdict, `seed ${seed}, server ${target.sid}`).toBe((await world.acceptsWrite()) ? 'safe' : 'unsafe');
    });
  }
});

test('with local sessions, the gate approves an idle ensemble after an election without writing, but not a follower that is cut off', async () => {
  const world = new MaintenanceWorld(1, { voters: 3, settings: ['localSessionsEnabled=true'] });
  await world.run(async () => {
    const probe = world.createProbe();
    const observation = await observeEnsemble(probe);
    expect(observation.members?.map(({ id }) => decideStopVerdict(observation, id).verdict)).toEqual([
      'safe',
      'safe',
      'safe',
    ]);
    expect(observation.leaders[0]?.status.counter).toBe(0);

    const [cutOff, other] = world.members.filter(({ mode }) => mode === 'follower') as [
      SimEnsembleMember,
      SimEnsembleMember,
    ];
    for (const { host } of world.members) world.network.partition(cutOff.host, host);
    expect(cutOff.mode).toBe('follower');
    expect(decideStopVerdict(await observeEnsemble(probe), other.sid).verdict).toBe('unsafe');
  });
});
