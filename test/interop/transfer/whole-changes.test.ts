/** Tests on Apache's server what a small change leaves and reports after a hard quota, a lost reply or a kill. */

import { connect as connectSocket, createServer, type AddressInfo, type Socket } from 'node:net';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { JobCounts, JobProgress } from '#core/transfer/api.ts';
import { createFolder } from '../../sim/review/command-line.ts';
import { parseAclList } from '../../sim/undo/choices.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  at,
  create,
  importFiles,
  MIRROR,
  numbered,
  OVERWRITE,
  read,
  readValues,
  run,
  runJson,
  start,
  useScriptServer,
  world,
} from './script-support.ts';

const RELEASED = 'value of the release';

const getEnd = ({ lines }: Awaited<ReturnType<typeof runJson>>) =>
  lines.at(-1) as unknown as { atomic?: boolean; progress: JobProgress };

async function listHistory() {
  const { out } = await run(['undo', '--json']);
  return (out.match(/.+/g) ?? []).map((line) => JSON.parse(line) as { id: string; kind: string; counts?: JobCounts });
}

/** Starts a proxy that goes down at the first request with the value `RELEASED`, before or after the server gets it. */
async function startFailingLink(loses: 'request' | 'reply') {
  const sockets = new Set<Socket>();
  const { promise: failed, resolve: onFailed } = Promise.withResolvers<void>();
  let state: 'armed' | 'down' | 'healed' = 'armed';

  const server = createServer((client) => {
    sockets.add(client.on('error', () => undefined));
    if (state === 'down') return void client.destroy();

    const upstream = connectSocket(Number(world.address.split(':')[1]), '127.0.0.1');
    sockets.add(upstream.on('error', () => undefined).on('close', () => client.end()));
    const cut = (): void => {
      for (const socket of sockets) socket.destroy();
      onFailed();
    };
    upstream.on('data', (chunk: Buffer) => (state === 'down' ? cut() : client.write(chunk)));
    client.on('data', (chunk: Buffer) => {
      if (state === 'armed' && chunk.includes(RELEASED)) state = 'down';
      if (state === 'down' && loses === 'request') cut();
      else upstream.write(chunk);
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });

  return { address: `127.0.0.1:${(server.address() as AddressInfo).port}`, failed, heal: () => (state = 'healed') };
}

describeWithPrerequisites(['java', 'zookeeper'], 'a small change', () => {
  const server = useScriptServer({ enforceQuota: 'true', 'audit.enable': 'true' });

  describe('below a hard quota', () => {
    const VALUES = { a: 'a'.repeat(30), b: 'b'.repeat(30), c: '', d: 'd'.repeat(30), e: 'e'.repeat(30), f: 'f' };

    async function arrange(limit: number): Promise<string[]> {
      await create({ a: 'old', c: 'a value that shrinks', d: 'old', e: 'old', extra: 'old' });
      expect((await run(['sh', world.address, '-c', `setquota -B ${limit} ${world.root}`])).code).toBe(0);
      return [...importFiles(VALUES), ...MIRROR];
    }

    const listImports = async () => (await listHistory()).filter(({ kind }) => kind === 'import');

    test('undoes its writes, says so, and leaves no entry in the history', async () => {
      const command = await arrange(100);
      const before = await read();

      const { code, out, err } = await run(command);
      expect([code, await read()], out + err).toEqual([2, before]);
      expect(err).toMatch(/QuotaExceeded.*has undone its \d writes.*--keep-going/);
      expect(out + err).not.toMatch(/created|updated|Nothing was written|zooscope undo/);
      expect(await listImports()).toEqual([]);
    });

    test.each(['-N 7', '-B 100000'])('is one transaction if it stays within %s', async (limit) => {
      await run(['sh', world.address, '-c', `setquota ${limit} ${world.root}`]);

      const { code, out } = await run(importFiles(numbered(6, 'x')));
      expect([code, out, await readValues()]).toEqual([
        0,
        expect.stringContaining('in one transaction'),
        numbered(6, 'x'),
      ]);
    });

    test('undoes new znodes that would exceed it only together', async () => {
      await run(['sh', world.address, '-c', `setquota -N 4 ${world.root}`]);

      const result = await runJson(importFiles(numbered(6, 'x')));
      expect([result.code, result.error, await readValues()]).toEqual([2, 'NothingWritten', {}]);
    });

    test('restores values that fit only one at a time, also without an archive', async () => {
      await create(numbered(20, 'old'));
      await run(['sh', world.address, '-c', `setquota -B 200 ${world.root}`]);

      const result = await runJson([...importFiles(numbered(20, 'x'.repeat(50))), ...OVERWRITE, '--no-archive']);
      expect([result.code, result.error, await readValues()]).toEqual([2, 'NothingWritten', numbered(20, 'old')]);
    });

    test('keeps its writes with --keep-going', async () => {
      const { code } = await run([...(await arrange(100)), '--keep-going']);
      expect([code, await readValues()]).toEqual([1, expect.objectContaining({ a: VALUES.a, extra: 'old' })]);
    });

    test('is complete if it fits, and can be undone', async () => {
      const command = await arrange(1_000);
      const before = await read();

      const { code, undo } = await run(command);
      expect([code, await readValues()]).toEqual([0, VALUES]);
      expect([(await run(undo)).code, await read()]).toEqual([0, before]);
    });

    test('names a write that it cannot undo, and the history has only that one', async () => {
      const command = (await arrange(100)).filter((each) => each !== '--remove-extra');
      await world.superuser.setACL(world.root, parseAclList('world:anyone:crwa'), -1);

      const { code, err } = await run(command);
      expect([code, err]).toEqual([4, expect.stringMatching(new RegExp(`could not undo.*${world.root}/b`))]);
      expect(await readValues()).toMatchObject({ a: 'old', b: VALUES.b, d: 'old' });
      expect(await listImports()).toMatchObject([{ counts: { change: 0 } }]);
    });
  });

  describe('over a link that fails', () => {
    const FILES = { ...numbered(3, RELEASED), added: RELEASED };
    const COUNTS = { create: 1, change: 3, remove: 1, same: 1 };

    async function interrupt(loses: 'request' | 'reply', signal: NodeJS.Signals, hasPlan: boolean, ...flags: string[]) {
      await create({ ...numbered(3, 'old'), extra: 'old' });
      const link = await startFailingLink(loses);
      const sides = ['import', createFolder(world.home, FILES), link.address, world.root];
      const plan = join(world.home, 'release.plan');
      if (hasPlan) expect((await run([...sides, ...MIRROR, '--save-plan', plan])).code).toBe(0);

      const command = hasPlan ? [...sides, '--plan', plan] : [...sides, ...MIRROR];
      const running = start([...command, ...flags]);
      await link.failed;
      running.child.kill(signal);
      const ended = await running.ended;
      link.heal();
      return { ...ended, again: hasPlan ? command : [...command, '--resume'] };
    }

    test.each([false, true])('names its unknown writes, and then counts them (plan: %s)', async (hasPlan) => {
      const { out, again } = await interrupt('reply', 'SIGINT', hasPlan);
      expect(await readValues()).toEqual(FILES);
      expect(out).toMatch(/5 unknown.*create +\S+added\n.*delete +\S+extra\n.*update +\S+n0\n/s);
      expect((await listHistory())[0]?.counts).toBeUndefined();

      const resumed = await runJson(again);
      expect([resumed.code, getEnd(resumed)]).toMatchObject([0, { atomic: true, progress: { counts: COUNTS } }]);
      expect(await listHistory()).toMatchObject([{ counts: COUNTS }]);

      expect((await run(['undo', resumed.archive?.undoId ?? ''])).code).toBe(0);
      expect(await readValues()).toEqual({ ...numbered(3, 'old'), extra: 'old' });
    });

    test('names its unknown writes in JSON', async () => {
      const { out } = await interrupt('reply', 'SIGINT', false, '--json');
      expect(JSON.parse(out.trimEnd().split('\n').at(-1) ?? '')).toMatchObject({
        unknownWrites: {
          count: 5,
          writes: expect.arrayContaining([{ action: 'create', path: `${world.root}/added` }]),
        },
      });
    });

    test.each([false, true])('is still one transaction after a kill before it (plan: %s)', async (hasPlan) => {
      const { again } = await interrupt('request', 'SIGKILL', hasPlan);
      expect(await readValues()).toEqual({ ...numbered(3, 'old'), extra: 'old' });

      const repeated = await runJson(again);
      expect([repeated.code, getEnd(repeated)]).toMatchObject([0, { atomic: true, progress: { counts: COUNTS } }]);
      const stats = await Promise.all(
        ['n0', 'n2', 'added'].map((name) => world.superuser.exists(`${world.root}/${name}`)),
      );
      expect(new Set(stats.map(({ stat }) => stat?.mzxid)).size).toBe(1);
    });
  });

  describe('that probes for a permission', () => {
    const listAuditLines = (): string[] =>
      server()
        .server(1)
        .log()
        .split('\n')
        .filter((line) => line.includes('user=') && line.includes('deploy'));

    test('is logged without any granted permission for ADMIN', async () => {
      await create({ a: 'same' }, 'world:anyone:r');
      await create({ b: 'same' }, 'world:anyone:rw');

      const { code, err } = await run(['copy', ...at('/a'), ...at('/b'), ...OVERWRITE]);
      expect([code, err]).toEqual([2, expect.stringContaining('ADMIN')]);
      const listProbes = () => listAuditLines().filter((line) => line.includes(`znode=${world.root}/b`));
      await expect.poll(listProbes).toEqual([expect.stringMatching(/setAcl.*\tacl=world:anyone:\tresult=failure/)]);
    });

    test('is logged as a failed transaction for CREATE', async () => {
      await create({ a: '' }, 'world:anyone:r');
      const earlier = listAuditLines().length;

      const { code, err } = await run(importFiles({ b: '' }, '/a'));
      expect([code, err]).toEqual([2, expect.stringContaining('CREATE')]);
      await expect
        .poll(() => listAuditLines().slice(earlier))
        .toEqual([expect.stringMatching(/operation=multiOperation\tresult=failure/)]);
    });
  });
});
