/** Tests the rolling restart on simulated servers that allow only `srvr`. */
// @module-tag slow

import { expect, test, vi } from 'vitest';
import { UsageError } from '#core/model/errors.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import type { RestartRun } from '#features/maintenance/contract/restart-run.ts';
import type { MaintenanceFolder } from '#features/maintenance/service/ports.ts';
import { loadRestartRun, observeMembers } from '#features/maintenance/service/restart-store.ts';
import { createRestartRun, RollingRestart } from '#features/maintenance/service/rolling-restart.ts';
import { createFakeMaintenancePorts } from '../../support/fake-maintenance.ts';
import { isSoakTestRun } from '../../support/soak.ts';
import type { SimEnsembleMember } from './ensemble/sim-member.ts';
import { MaintenanceWorld } from './maintenance-world.ts';

vi.setConfig({ testTimeout: 3_600_000 });

const SETTINGS = {
  method: 'command',
  command: '{id}',
  stepTimeoutMs: 60_000,
  settleMs: 0,
  confirmLeader: false,
} as const;

class RestartScenario {
  readonly world: MaintenanceWorld;
  /** The servers for which the command ran, each with its mode at that moment. */
  readonly commands: string[] = [];
  /** What the command does. It returns the exit code. */
  command = (member: SimEnsembleMember): Promise<number> => this.restart(member);
  template = '{id}';
  skipOfflineObservers = false;
  maxConcurrentCommands = 0;
  refusal: UsageError | null = null;
  /** Queries wait for this, as they do for a tunnel that is being opened. */
  tunnel: Promise<unknown> = Promise.resolve();
  readonly #folder: MaintenanceFolder;
  #runningCommands = 0;

  constructor(seed: number, voters: number, observers = 0) {
    this.world = new MaintenanceWorld(seed, { voters, observers, settings: ['4lw.commands.whitelist=srvr'] });
    this.#folder = createFakeMaintenancePorts(async (id) => {
      const member = this.world.members[Number(id) - 1] as SimEnsembleMember;
      this.commands.push(`${id} ${member.mode}`);
      this.maxConcurrentCommands = Math.max(this.maxConcurrentCommands, ++this.#runningCommands);
      return this.command(member).finally(() => this.#runningCommands--);
    }).openFolder('');
  }

  get modes(): string[] {
    return this.commands.map((each) => each.slice(2));
  }

  async restart(member: SimEnsembleMember): Promise<number> {
    await this.world.sleep(500);
    member.crash(false, false);
    await this.world.sleep(1_000);
    member.start();
    return 0;
  }

  /**
   * Starts or resumes the run.
   *
   * @param killAtSave The run stops for good after this many saves, as after kill -9. The result is then null.
   */
  async execute(killAtSave = Infinity): Promise<RestartRun | null> {
    const direct = this.world.createProbe();
    const ask: typeof direct.ask = (...args) => this.tunnel.then(() => direct.ask(...args));
    const probe = { ...direct, ask, checkWrite: () => this.refusal };
    const observation = await observeMembers(probe);
    const run =
      (await loadRestartRun(this.#folder, observation)) ??
      createRestartRun(observation, {
        ...SETTINGS,
        command: this.template,
        skipOfflineObservers: this.skipOfflineObservers,
      });
    const { signal, cancel } = createCancelSource();
    let saves = 0;
    return new Promise((resolve, reject) => {
      const openStore: MaintenanceFolder['openStore'] = (name) => ({
        ...this.#folder.openStore(name),
        save: async (value) => {
          if (++saves <= killAtSave) await this.#folder.openStore(name).save(value);
          if (saves < killAtSave) return;
          cancel();
          resolve(null);
          await new Promise(() => undefined);
        },
      });
      const deps = { probe, signal, folder: { ...this.#folder, openStore }, onChange: () => undefined };
      new RollingRestart({ ...deps, restartLocal: () => Promise.resolve() }, run)
        .execute()
        .then(() => resolve(run), reject);
    });
  }
}

test('a rolling restart takes offline servers first, then observers and followers, and the leader last', async () => {
  const scenario = new RestartScenario(1, 5, 1);
  await scenario.world.run(async () => {
    for (const member of scenario.world.members.filter(({ mode }) => mode === 'follower').slice(2))
      member.crash(false, false);
    expect((await scenario.execute())?.state).toBe('done');
  });
  expect(scenario.modes).toEqual(['down', 'down', 'observer', 'follower', 'follower', 'leader']);
});

test('a run that is killed after any save and resumed restarts every server once, one at a time', async () => {
  // A step has six saves, so the regular run covers the moments before and after the leader's command begins.
  for (const killAtSave of isSoakTestRun ? Array.from({ length: 18 }, (_, index) => index + 1) : [13, 14]) {
    const scenario = new RestartScenario(killAtSave, 3);
    await scenario.world.run(async () => {
      expect(await scenario.execute(killAtSave)).toBeNull();
      expect((await scenario.execute())?.state, `killed at save ${killAtSave}`).toBe('done');
    });
    expect(scenario.modes, `killed at save ${killAtSave}`).toEqual(['follower', 'follower', 'leader']);
    expect(scenario.world.members.map(({ starts }) => starts)).toEqual([2, 2, 2]);
    expect(scenario.maxConcurrentCommands).toBe(1);
  }
});

test('a command that does nothing fails its step, also if an election resets the counters of the server', async () => {
  const scenario = new RestartScenario(2, 3);
  const { world } = scenario;
  await world.run(async () => {
    scenario.command = () => Promise.resolve(0);
    expect((await scenario.execute())?.failure?.message.key).toBe('maintenanceRestart.notRestarted');
    scenario.command = () => scenario.restart(world.leader as SimEnsembleMember);
    expect((await scenario.execute())?.failure?.message.key).toBe('maintenanceRestart.unproven');
  });
  expect(new Set(scenario.commands.map((each) => each.charAt(0))).size).toBe(1);
});

test('a follower that only rejoins does not count as restarted, also after a resume', async () => {
  const scenario = new RestartScenario(2, 3);
  const { world } = scenario;
  await world.run(async () => {
    scenario.command = async (member) => {
      member.stall(8_000);
      await world.sleep(12_000);
      return 0;
    };
    expect((await scenario.execute())?.failure?.message.key).toBe('maintenanceRestart.notRestarted');
    scenario.command = (member) => scenario.restart(member);
    expect((await scenario.execute())?.state).toBe('done');
  });
  expect(world.members.map(({ starts }) => starts)).toEqual([2, 2, 2]);
});

test('a restart counts although it happens while the queries wait for a tunnel', async () => {
  const scenario = new RestartScenario(2, 3);
  await scenario.world.run(async () => {
    scenario.command = (member) => {
      scenario.tunnel = scenario.world.sleep(2_500);
      return scenario.restart(member);
    };
    expect((await scenario.execute())?.state).toBe('done');
  });
  expect(scenario.modes).toEqual(['follower', 'follower', 'leader']);
});

test('a dead observer is left out on request', async () => {
  const scenario = new RestartScenario(1, 3, 1);
  scenario.skipOfflineObservers = true;
  const run = await scenario.world.run(() => {
    scenario.world.members[3]?.crash(false, false);
    return scenario.execute();
  });
  expect(run?.log.at(-1)?.message.text).toBe('Restarted 3 servers, and skipped 1 offline observer.');
  expect(scenario.modes).toEqual(['follower', 'follower', 'leader']);
});

test('an election after a failed command does not count as the restart of the leader', async () => {
  const scenario = new RestartScenario(4, 3);
  const { world } = scenario;
  await world.run(async () => {
    scenario.command = (member) => (member.mode === 'leader' ? Promise.resolve(1) : scenario.restart(member));
    expect((await scenario.execute())?.state).toBe('failed');
    world.leader?.stall(8_000);
    await world.sleep(12_000);
    scenario.command = (member) => scenario.restart(member);
    expect((await scenario.execute())?.state).toBe('done');
  });
  expect(world.members.map(({ starts }) => starts)).toEqual([2, 2, 2]);
});

test('a run stops when another follower hangs, and continues without repeating a step after it has recovered', async () => {
  const scenario = new RestartScenario(3, 3);
  const { world } = scenario;
  await world.run(async () => {
    scenario.command = async (member) => {
      await scenario.restart(member);
      await world.waitUntilAllServe();
      world.members.find((other) => other !== member && other.mode === 'follower')?.stall(60_000);
      return 0;
    };
    expect((await scenario.execute())?.failure?.message.text).toMatch(/did not pass in time: n\d is not serving/);
    expect(scenario.commands).toHaveLength(1);
    scenario.command = (member) => scenario.restart(member);
    await world.sleep(40_000);
    expect((await scenario.execute())?.state).toBe('done');
  });
  expect(world.members.map(({ starts }) => starts)).toEqual([2, 2, 2]);
});

test('a command that is the same for all servers is not run while a voter is down', async () => {
  const scenario = new RestartScenario(5, 3);
  const { world } = scenario;
  await world.run(async () => {
    scenario.template = String(world.leader?.sid);
    world.members.find(({ mode }) => mode === 'follower')?.crash(false, false);
    expect((await scenario.execute())?.failure).toMatchObject({
      kind: 'unsafe',
      message: { key: 'maintenanceRestart.riskyCommand' },
    });
  });
  expect(scenario.commands).toEqual([]);
});

test('a step that waits logs at intervals what it is waiting for', async () => {
  const scenario = new RestartScenario(6, 3);
  scenario.command = () => scenario.world.sleep(25_000).then(() => 0);
  const run = await scenario.world.run(() => scenario.execute());
  expect(run?.log.map(({ message }) => message.text).filter((text) => text.startsWith('Still'))).toEqual([
    'Still waiting for the restart command to end (10 s).',
    'Still waiting for the restart command to end (20 s).',
    expect.stringContaining('for the server to be restarted'),
  ]);
});

test('a run pauses before the next server when its connection has become read-only', async () => {
  const scenario = new RestartScenario(5, 3);
  await scenario.world.run(async () => {
    scenario.command = (member) => {
      if (scenario.commands.length === 1) scenario.refusal = new UsageError('ReadOnlyConnection', 'read-only');
      return scenario.restart(member);
    };
    expect((await scenario.execute())?.state).toBe('paused');
    expect(scenario.commands).toHaveLength(1);
    scenario.refusal = null;
    expect((await scenario.execute())?.state).toBe('done');
  });
  expect(scenario.modes).toEqual(['follower', 'follower', 'leader']);
});
