/**
 * Tests the first start of three empty servers at slightly different times, without faults. One server can win the
 * election just before the others change their votes to a server that started later. The first winner then has no
 * followers. It must give up quickly, instead of waiting for initLimit (20 s with the usual settings).
 */
// @module-tag slow

import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom } from '#core/base/random.ts';
import { parseZooCfg } from '#server/config/zoo-cfg.ts';
import { pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import { createSimMembership } from './ensemble/member-network.ts';
import { SimEnsembleMember } from './ensemble/sim-member.ts';
import { SimScheduler } from './scheduler.ts';
import { SimNetwork } from './sim-network.ts';

const TICK_MS = 2_000;
const INIT_LIMIT = 10;
/**
 * The time within which the ensemble must serve. Starting takes about a dozen round trips, and the simulated network
 * delays some messages by 400 ms.
 */
const MAX_START_MS = 8_000;

/** @returns The simulated time at which all three servers serve clients, and the trace up to that time. */
async function startEnsemble(seed: number): Promise<{ readonly elapsedMs: number; readonly trace: string[] }> {
  const random = createSeededRandom(seed);
  const scheduler = new SimScheduler();
  const trace: string[] = [];
  const ignore = (): void => undefined;
  const deps = {
    scheduler,
    random,
    network: new SimNetwork(scheduler, random),
    membership: createSimMembership([1, 2, 3], 3),
    standaloneEnabled: true,
    initLimit: INIT_LIMIT,
    syncLimit: 5,
    onEnter: ignore,
    onAppend: ignore,
    onAccept: ignore,
    onBroken: (problem: string) => expect.fail(`seed ${seed}: ${problem}`),
    note: (text: string) => void trace.push(`${Math.round(scheduler.nowMs)} ${text}`),
    withLogs: true,
  };
  const config = parseZooCfg(`tickTime=${TICK_MS}\ndataDir=/data\nclientPort=2181\n`);
  const servers = [1n, 2n, 3n].map((sid) => new SimEnsembleMember(sid, false, config, deps));
  for (const server of servers) {
    // Server 3 starts at about the time when servers 1 and 2 finish their election.
    scheduler.after(server.sid === 3n ? 200 + randomIntBelow(random, 250) : randomIntBelow(random, 50), () =>
      server.start(),
    );
  }
  const allServe = (): boolean => servers.every(({ mode }) => mode === 'leader' || mode === 'follower');
  while (!allServe() && scheduler.runOne(2 * INIT_LIMIT * TICK_MS)) await yieldToEventLoop();
  return { elapsedMs: scheduler.nowMs, trace };
}

test('every server of a new ensemble serves long before initLimit, whenever the last one starts', async () => {
  const seeds = Number(process.env['SIM_SEEDS'] ?? pickValueForRegularOrSoakRun({ regular: 60, soak: 5_000 }));
  let abandonedElections = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    const { elapsedMs, trace } = await startEnsemble(seed);
    expect(elapsedMs, `seed ${seed}\n${trace.join('\n')}`).toBeLessThan(MAX_START_MS);
    if (trace.some((line) => line.includes('now supports another leader'))) abandonedElections++;
  }
  expect(abandonedElections, 'no seed produced the race that this test is about').toBeGreaterThan(0);
});
