/** Tests that an export or a comparison exits with 0 only if its result is certain, on Apache's server. */

import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { toDigestId } from '../../sim/review/model.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { connect, CreateMode, Op } from '#hosts/library/client.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { startFaultProxy } from '../../support/fault-proxy.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  at,
  create,
  FOREIGN,
  importFiles,
  MIRROR,
  numbered,
  PRIVATE,
  run,
  set,
  useScriptServer,
  world,
} from './script-support.ts';

const JOBS = 100;
const absolute = (path: string): string => `${world.root}/${path}`;
const outputFile = (): string => join(world.home, 'export.jsonl');
const countJobs = (exported: string): number => exported.match(/"path":"(done|todo)\/n\d+"/g)?.length ?? 0;
const runInConsole = (line: string) => run(['sh', world.address, '--yes', '-c', line]);

/** Repeats `step` until `work` has ended. */
async function whileRepeating<T>(step: () => Promise<unknown>, work: () => Promise<T>): Promise<T> {
  let isWorking = true;
  const repeating = (async () => {
    while (isWorking) await step();
  })();
  try {
    return await work();
  } finally {
    isWorking = false;
    await repeating;
  }
}

/** Moves the jobs between `todo` and `done` in transactions, while `work` runs. */
async function whileJobsMove<T>(work: () => Promise<T>): Promise<T> {
  await create({ done: '', todo: '' });
  await create(Object.fromEntries(Object.keys(numbered(JOBS, '')).map((name) => [`todo/${name}`, ''])));

  let moves = 0;
  const moveJob = async (): Promise<void> => {
    const [from, to] = Math.floor(moves / JOBS) % 2 === 0 ? ['todo', 'done'] : ['done', 'todo'];
    const name = `n${moves++ % JOBS}`;
    await world.superuser.multi([
      Op.delete(absolute(`${from}/${name}`), -1),
      Op.create(absolute(`${to}/${name}`), null),
    ]);
    await new Promise((resolve) => setTimeout(resolve, 20));
  };
  return whileRepeating(moveJob, work);
}

/** Replaces one of 20 ephemeral registrations every 50 ms, while `work` runs. */
async function whileServicesRegister<T>(work: () => Promise<T>): Promise<T> {
  await create({ services: '', url: 'db-7' });
  const register = (id: number) =>
    world.superuser.create(absolute(`services/host-${id}`), null, { mode: CreateMode.EPHEMERAL });
  let next = 0;
  while (next < 20) await register(next++);

  const replaceOldest = async (): Promise<void> => {
    await world.superuser.delete(absolute(`services/host-${next - 20}`), -1);
    await register(next++);
    await new Promise((resolve) => setTimeout(resolve, 50));
  };
  return whileRepeating(replaceOldest, work);
}

/** Returns an address of the server with a round trip of 100 ms, in which the subtree certainly changes. */
async function openDistantLink(): Promise<string> {
  const proxy = await startFaultProxy({ port: Number(world.address.split(':').at(-1)) });
  onTestFinished(() => proxy.close());
  proxy.setLatency(50);
  return `127.0.0.1:${proxy.port}`;
}

describeWithPrerequisites(['java', 'zookeeper'], 'results that are not certain', () => {
  useScriptServer();

  describe('export', () => {
    test('has every job once, although transactions move them', async () => {
      const address = await openDistantLink();
      const { code, out } = await whileJobsMove(() => run(['export', address, world.root, '-o', outputFile()]));

      expect([code, countJobs(readFileSync(outputFile(), 'utf8'))]).toEqual([0, JOBS]);
      expect(out).toContain('consistent at zxid');
    });

    test('by the console has every job once', async () => {
      const line = `cp -r zk://${await openDistantLink()}${world.root} json://${outputFile()}`;
      const { code } = await whileJobsMove(() => runInConsole(line));

      const exported = readFileSync(outputFile(), 'utf8');
      expect([code, countJobs(exported), exported.includes('"consistent":true')]).toEqual([0, JOBS, true]);
    });

    test.each([
      ['standard output', () => ['-o', '-']],
      ['a text format', () => ['-o', outputFile(), '--format', 'properties']],
    ])('of a changing subtree to %s is kept, and exits with 1 unless that is accepted', async (_name, getOptions) => {
      const command = ['export', await openDistantLink(), world.root, '--overwrite-file', ...getOptions()];
      const [byDefault, accepted] = await whileJobsMove(async () => [
        await run(command),
        await run([...command, '--no-consistent']),
      ]);

      expect([byDefault?.code, accepted?.code]).toEqual([1, 0]);
      expect(byDefault?.err).toContain('--no-consistent');
      expect(countJobs(byDefault?.out ?? '') > 0 || existsSync(outputFile())).toBe(true);
    });

    test.each([
      ['a file', () => [outputFile()]],
      ['standard output', () => ['-']],
      ['a text format', () => [outputFile(), '--format', 'properties']],
    ])('to %s succeeds beside a lock whose contenders live for less than a round trip', async (_name, getOutput) => {
      await create({ lock: '', url: 'db-7' });
      const enter = () =>
        world.superuser.create(absolute('lock/lock-'), null, { mode: CreateMode.EPHEMERAL_SEQUENTIAL });
      let holder = await enter();
      const handOver = async (): Promise<void> => {
        const next = await enter();
        await world.superuser.delete(holder.path, -1);
        holder = next;
        await new Promise((resolve) => setTimeout(resolve, 5));
      };

      const address = await openDistantLink();
      const { code } = await whileRepeating(handOver, () => run(['export', address, world.root, '-o', ...getOutput()]));

      expect(code).toBe(0);
    });

    test.each([
      ['standard output', () => ['-']],
      ['a text format', () => [outputFile(), '--format', 'properties']],
    ])('to %s succeeds while ephemeral znodes with ordinary names come and go', async (_name, getOutput) => {
      const address = await openDistantLink();
      const { code, err } = await whileServicesRegister(() =>
        run(['export', address, world.root, '-o', ...getOutput()]),
      );

      expect(code, err).toBe(0);
    });

    test('of a quiet subtree succeeds in a text format, which cannot be proved', async () => {
      await create({ url: 'db-7' });
      expect((await run(['export', ...at(), '-o', outputFile(), '--format', 'properties'])).code).toBe(0);
    });
  });

  describe('copy', () => {
    const target = (): string => `${world.root}-copy`;
    const copyFrom = (address: string, ...options: string[]) =>
      run(['copy', address, world.root, world.address, target(), ...options]);
    const listTarget = async () => (await world.superuser.getChildren(target())).children;

    /** A job plans its writes if its target has children. */
    async function fillTarget(): Promise<void> {
      for (const path of [target(), `${target()}/other`]) await world.superuser.create(path, null);
    }

    /** Each state of the source has every job exactly once. */
    async function expectEveryJobOnce(): Promise<void> {
      const lists = await Promise.all(
        ['done', 'todo'].map((name) => world.superuser.getChildren(`${target()}/${name}`)),
      );
      expect(lists.flatMap(({ children }) => children).toSorted()).toEqual(Object.keys(numbered(JOBS, '')).toSorted());
    }

    /** Makes the source too large to be held from the start. */
    async function enlargeSource(): Promise<void> {
      const paths = ['quiet', ...Object.keys(numbered(5_000, '')).map((name) => `quiet/${name}`)];
      await world.superuser.multi(paths.map((path) => Op.create(absolute(path), null)));
    }

    test.each([
      ['with a plan', [fillTarget]],
      ['into an empty target', []],
      ['of a large source, with a plan,', [fillTarget, enlargeSource]],
    ])('%s has every job once, although transactions move them', async (_, steps) => {
      for (const prepare of steps) await prepare();
      const address = await openDistantLink();
      const { code, err } = await whileJobsMove(() => copyFrom(address));

      expect(code, err).toBe(0);
      await expectEveryJobOnce();
    });

    test.each([
      ['cp -r', 'small'],
      ['mirror', 'large'],
    ])('by %s of a %s source has every job once too', async (verb, size) => {
      if (size === 'large') await enlargeSource();
      const sides = `zk://${await openDistantLink()}${world.root} ${target()}`;
      const { code, err } = await whileJobsMove(() => runInConsole(`${verb} ${sides}`));

      expect(code, err).toBe(0);
      await expectEveryJobOnce();
    });

    test('of a large source into an empty target exits with 1 while jobs move, and a second copy corrects it', async () => {
      await enlargeSource();
      const address = await openDistantLink();
      await whileJobsMove(async () => {
        const { code, out, err } = await copyFrom(address, '--json');
        expect([code, err]).toEqual([1, expect.stringContaining('again with --policy overwrite --remove-extra')]);
        expect(out).toContain('"mayMixStates":true');

        const corrected = await copyFrom(address, ...MIRROR);
        expect(corrected.code, corrected.err).toBe(0);
      });
      await expectEveryJobOnce();
    });

    test('of values that are too large to hold reads each of them once', async () => {
      const values = numbered(30, 'x'.repeat(900_000));
      await create(values);
      const proxy = await startFaultProxy({ port: Number(world.address.split(':').at(-1)) });
      onTestFinished(() => proxy.close());

      const { code, err } = await copyFrom(`127.0.0.1:${proxy.port}`);
      expect(code, err).toBe(0);
      expect((await listTarget()).toSorted()).toEqual(Object.keys(values).toSorted());
      expect(proxy.counters().bytesToClient).toBeLessThan(31 * 900_000);
    });

    test('by a saved plan does not depend on the znodes that the plan does not list', async () => {
      await create({ url: 'db-7' });
      const address = await openDistantLink();
      const plan = join(world.home, 'release.plan');
      expect((await copyFrom(address, '--save-plan', plan)).code).toBe(0);
      const { code, err } = await whileJobsMove(() => copyFrom(address, '--plan', plan));

      expect(code, err).toBe(0);
      expect(await listTarget()).toEqual(['url']);
    });

    test('with --inherit-acl does not expose a private value that it has read again', async () => {
      await create({ heartbeat: '', url: 'db-7' });
      await create({ secret: '' }, PRIVATE);
      await fillTarget();
      const address = await openDistantLink();
      const beat = async (): Promise<void> => {
        await Promise.all(['heartbeat', 'secret'].map((name) => set(name, String(Date.now()))));
        await new Promise((resolve) => setTimeout(resolve, 20));
      };

      const { code, err } = await whileRepeating(beat, () => copyFrom(address, '--inherit-acl'));
      expect([code, err]).toEqual([2, expect.stringContaining('secret')]);
      expect(await listTarget()).toEqual(['other']);
    });

    test('succeeds while ephemeral znodes come and go', async () => {
      await fillTarget();
      const address = await openDistantLink();

      expect((await whileServicesRegister(() => copyFrom(address))).code).toBe(0);
    });

    test('succeeds while an application keeps writing one value', async () => {
      await create({ heartbeat: '', url: 'db-7' });
      await fillTarget();
      const address = await openDistantLink();
      const beat = async (): Promise<void> => {
        await set('heartbeat', String(Date.now()));
        await new Promise((resolve) => setTimeout(resolve, 20));
      };

      expect((await whileRepeating(beat, () => copyFrom(address))).code).toBe(0);
    });
  });

  describe('diff', () => {
    async function createHiddenAcls(): Promise<void> {
      await create({ a: '' }, `${FOREIGN},world:anyone:r`);
      await create({ b: '' }, `${toDigestId('app:two')}:cdrwa,world:anyone:r`);
    }

    test('of hidden digest hashes exits with 1, unless they are accepted or ACLs are not compared', async () => {
      await createHiddenAcls();
      const diff = (...options: string[]) => run(['diff', ...at('/a'), ...at('/b'), ...options]);

      const { code, out, err } = await diff();
      expect([code, out, err]).toEqual([1, expect.stringContaining('unknown'), expect.stringContaining('--no-strict')]);
      expect([(await diff('--no-strict')).code, (await diff('--no-acl')).code]).toEqual([0, 0]);
    });

    test('of hidden digest hashes fails in the console, unless they are accepted', async () => {
      await createHiddenAcls();
      const sides = `${absolute('a')} ${absolute('b')}`;

      const { code, err } = await runInConsole(`diff ${sides}`);
      expect([code, err]).toEqual([1, expect.stringContaining('--no-strict')]);
      expect((await runInConsole(`diff --no-strict ${sides}`)).code).toBe(0);
    });

    test('of a folder passes, although it stores no data for its root, unless it is strict', async () => {
      await create({ a: 'root data', 'a/url': 'db-7' });
      const [, ...sides] = importFiles({ url: 'db-7' }, '/a');

      expect([(await run(['diff', ...sides])).code, (await run(['diff', ...sides, '--strict'])).code]).toEqual([0, 1]);
    });
  });

  test('a damaged log fails a search, and refuses an export or a copy, unless they end before the damage', async () => {
    await using server = await startApacheStandalone({ config: { preAllocSize: '64' } });
    const client = await connect(server.connectString);
    onTestFinished(() => client.close());
    for (const path of ['', '/brokers', '/brokers/ids', '/brokers/topics', '/config', '/isr_change_notification']) {
      await client.create(`/kafka${path}`, null);
      await world.superuser.create(absolute(`kafka${path}`), null);
    }
    await client.create('/keys', null);
    const zxids: bigint[] = [];
    for (let key = 0; key < 10; key++)
      zxids.push((await client.create(`/keys/k${key}`, Buffer.from(`value-${key}`))).stat.czxid);

    /** Copies the server's files, and edits the log at the value of a key. */
    function copyFiles(key: number, edit: (log: Buffer, offset: number) => void): string {
      const folder = join(world.home, `data-${key}`, 'version-2');
      cpSync(join(server.server(1).dataDir, 'version-2'), folder, { recursive: true });
      const file = join(folder, readdirSync(folder).find((name) => name.startsWith('log.')) ?? '');
      const log = readFileSync(file);
      edit(log, log.indexOf(`value-${key}`));
      writeFileSync(file, log);
      return folder;
    }
    const damaged = copyFiles(3, (log, offset) => log.write('X', offset));
    const torn = copyFiles(9, (log, offset) => log.fill(0, offset));
    const lastGood = formatHexId(zxids[2] ?? 0n);
    const exportKeys = async (folder: string, ...options: string[]) => {
      const { code, out, err } = await run(['export', folder, '/keys', '-o', '-', ...options]);
      return { code, keys: out.match(/"path":"k\d"/g)?.length ?? 0, namesLastGood: err.includes(`--at ${lastGood}`) };
    };

    const refused = { code: 2, keys: 0, namesLastGood: true };
    expect(await exportKeys(damaged)).toEqual(refused);
    expect(await exportKeys(damaged, '--at', new Date(Date.now() + 60_000).toISOString())).toEqual(refused);
    expect((await run(['copy', damaged, '/keys', ...at('/keys')])).code).toBe(2);
    const inConsole = await run(['sh', damaged, '-c', `cp -r /keys json://${outputFile()}`]);
    expect([inConsole.code !== 0, existsSync(outputFile())]).toEqual([true, false]);

    expect(await exportKeys(damaged, '--at', lastGood)).toMatchObject({ code: 0, keys: 3 });
    expect(await exportKeys(torn)).toMatchObject({ code: 0, keys: 9 });

    const search = async (folder: string, ...options: string[]) => {
      const commands = [['find'], ['du'], ['acl'], ['lens', '--list'], ['diff', ...at('/kafka')], ['ls']];
      const toArgs = ([verb = '', ...rest]: string[]) => [verb, folder, '/kafka', ...rest, ...options];
      const codes = [];
      for (const command of commands) codes.push((await run(toArgs(command))).code);
      return codes;
    };
    expect(await search(damaged)).toEqual([1, 1, 1, 1, 1, 1]);
    expect(await search(damaged, '--at', lastGood)).toEqual([0, 0, 0, 0, 0, 0]);
    expect(await search(torn)).toEqual([0, 0, 0, 0, 0, 0]);
    expect(await run(['find', damaged, '/keys'])).toMatchObject({ code: 1, out: expect.stringContaining('/keys/k2') });

    const findInConsole = async (folder: string) => (await run(['sh', folder, 'find', '/keys'])).code;
    expect([await findInConsole(damaged), await findInConsole(torn)]).toEqual([1, 0]);

    const log = (folder: string, ...options: string[]) => run(['log', folder, '--path', '/keys', ...options]);
    expect(await log(damaged)).toMatchObject({ code: 1, out: expect.stringContaining('/keys/k2') });
    expect((await log(damaged, '--reverse', '--limit', '1')).code).toBe(1);
    const whole = [await log(damaged, '--until', lastGood), await log(damaged, '--limit', '1'), await log(torn)];
    expect(whole.map(({ code }) => code)).toEqual([0, 0, 0]);
  });
});
