/**
 * Tests `zooscope lab run` in the way that a user's test suite would call it, with the embedded server and with
 * Apache's server.
 */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { LabReport } from '#features/lab/cli/report.ts';
import { parseLabRecording } from '#features/lab/core/timeline/events-file.ts';
import { spawnCli } from '../../e2e/cli-process.ts';
import { getFastStartJvmOptions } from '../../support/apache.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';

const TEST_TIMEOUT_MS = 150_000;
const home = mkdtempSync(join(tmpdir(), 'lab-run-'));
afterAll(() => rmSync(home, { recursive: true }));

test(
  'the sample service keeps its lock when the leader dies',
  async () => {
    const run = spawnCli(home, [
      'lab',
      'run',
      '--timeline',
      join(import.meta.dirname, '../../../examples/lock-service/leader-dies.lab'),
    ]);
    expect(await run.ended, run.out() + run.err()).toBe(0);
    expect(run.out()).toMatch(/is killed[^]*changes its vote[^]*as the leader in epoch[^]*9 steps passed/);
  },
  TEST_TIMEOUT_MS,
);

test(
  'packet loss delays writes but loses none, a failing program ends the run, and the saved events can be loaded',
  async () => {
    const file = join(home, 'loss.lab');
    const events = join(home, 'events.ndjson');
    const writes = Array.from({ length: 20 }, (_, index) => `A set /x ${index}`);
    const program =
      'exec node -e "console.log(process.argv[1] === process.env.ZOOKEEPER_CONNECT); process.exitCode = 3" $ZOOKEEPER_CONNECT';
    const spawnStep =
      'spawn P on server of A node -e "console.log(process.env.ZOOKEEPER_CONNECT.split(/,/).length, `server`)"';
    const serverSteps = [
      spawnStep,
      'expect P says "1 server"',
      'slow A 1ms',
      'expect P does not say server for 100ms',
      'expect server of A is follower',
    ];
    writeFileSync(
      file,
      [
        'client A on follower',
        'A create /x',
        'lose A 20%',
        ...writes,
        'heal',
        'expect node /x 19',
        'exec node -v',
        ...serverSteps,
        program,
        'kill 1',
      ].join('\n'),
    );
    const run = spawnCli(home, ['lab', 'run', file, '--json', '--events', events]);
    expect(await run.ended, run.err()).toBe(1);
    const { steps, notRun } = JSON.parse(run.out()) as LabReport;
    expect([steps.at(-1)?.note, notRun]).toEqual(['node exited with status 3', 1]);
    const server = /server \d$/.exec(steps[0]?.note ?? '')?.[0];
    expect(steps.filter(({ text }) => serverSteps.includes(text)).map(({ note }) => note)).toEqual([
      `on ${server}`,
      '',
      'the links between client A and all servers',
      '',
      server,
    ]);
    // Packet loss must have delayed at least one write. The proxy chooses lost packets with a fixed seed, so some of
    // the 40 packets of these writes are always lost.
    expect(Math.max(...steps.filter(({ text }) => writes.includes(text)).map(({ ms }) => ms))).toBeGreaterThanOrEqual(
      200,
    );
    const saved = parseLabRecording(readFileSync(events));
    expect([saved.passedOver, Object.values(saved.sessions)]).toEqual([[], ['A']]);
    expect(saved.events.filter((event) => event.kind === 'quorum' && event.op === 'setData')).toHaveLength(
      writes.length,
    );
    expect(saved.events.findLast(({ kind }) => kind === 'said')).toMatchObject({ client: 'exec', text: 'true' });
  },
  TEST_TIMEOUT_MS,
);

test(
  'reports all errors of an invalid script, also in the JUnit report, and never overwrites a script with the report',
  async () => {
    const file = join(home, 'wrong.lab');
    const junit = join(home, 'reports/wrong.xml');
    writeFileSync(file, 'kil 1\nkill 4');
    const run = spawnCli(home, ['lab', 'run', file, '--junit', junit]);
    expect(await run.ended).toBe(2);
    expect(run.err()).toMatch(/^zooscope: .*wrong.lab: line 1: .*\nzooscope: .*wrong.lab: line 2: .*\n$/);
    expect(readFileSync(junit, 'utf8')).toMatch(
      /errors="1"[^]*<error type="BadLabScript" message=".*wrong.lab: line 1[^]*line 2: .*<\/error>/,
    );
    expect(await spawnCli(home, ['lab', 'run', junit, '--junit', file]).ended).toBe(2);
    expect(readFileSync(file, 'utf8')).toBe('kil 1\nkill 4');
  },
  TEST_TIMEOUT_MS,
);

describeWithPrerequisites(['java', 'zookeeper'], 'on Apache’s servers', () => {
  test(
    'a cut link makes the leader step down, and a failed expectation reports its line number',
    async () => {
      const file = join(home, 'cut.lab');
      const junit = join(home, 'report.xml');
      const lines = [
        'engine apache',
        'tick 500ms',
        'client A on leader; name server of A as its; expect its is leader; cut leader as old',
        'expect old is looking',
        'expect leader',
        'heal',
        'expect old is follower',
        'expect old is observer within 0s',
      ];
      writeFileSync(file, lines.join('\n'));
      const run = spawnCli(home, ['lab', 'run', file, '--json', '--junit', junit], {
        JVMFLAGS: getFastStartJvmOptions().join(' '),
      });
      expect(await run.ended, run.err()).toBe(1);
      expect(JSON.parse(run.out()), run.out()).toMatchObject({ ok: false, engine: 'apache', notRun: 0 });
      expect(readFileSync(junit, 'utf8')).toMatch(/<failure message=".*cut.lab:8: failed/);
    },
    TEST_TIMEOUT_MS,
  );
});
