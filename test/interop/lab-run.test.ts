/** `zooscope lab run` as a project's tests use it, on both engines. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { LabReport } from '../../src/features/lab/cli/report.ts';
import { readRecording } from '../../src/features/lab/core/timeline/events-file.ts';
import { zooscope } from '../e2e/hosts-support.ts';
import { quickJava } from '../support/apache.ts';
import { describeWith } from '../support/requirements.ts';

const TEST_MS = 150_000;
const home = mkdtempSync(join(tmpdir(), 'lab-run-'));
afterAll(() => rmSync(home, { recursive: true }));

test(
  'the sample service keeps its lock when the leader dies',
  async () => {
    const run = zooscope(home, [
      'lab',
      'run',
      '--story',
      join(import.meta.dirname, '../../examples/lock-service/leader-dies.lab'),
    ]);
    expect(await run.ended, run.out() + run.err()).toBe(0);
    expect(run.out()).toMatch(/is killed[^]*changes its vote[^]*leads epoch[^]*9 steps passed/);
  },
  TEST_MS,
);

test(
  'loss delays writes and loses none; a program that fails ends the run; the events open again',
  async () => {
    const file = join(home, 'loss.lab');
    const events = join(home, 'events.ndjson');
    const writes = Array.from({ length: 20 }, (_, at) => `A set /x ${at}`);
    const program =
      'exec node -e "console.log(process.argv[1] === process.env.ZOOKEEPER_CONNECT); process.exitCode = 3" $ZOOKEEPER_CONNECT';
    const counts =
      'spawn P on server of A node -e "console.log(process.env.ZOOKEEPER_CONNECT.split(/,/).length, `server`)"';
    const where = [
      counts,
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
        ...where,
        program,
        'kill 1',
      ].join('\n'),
    );
    const run = zooscope(home, ['lab', 'run', file, '--json', '--events', events]);
    expect(await run.ended, run.err()).toBe(1);
    const { steps, notRun } = JSON.parse(run.out()) as LabReport;
    expect([steps.at(-1)?.note, notRun]).toEqual(['it ended with 3', 1]);
    const server = /server \d$/.exec(steps[0]?.note ?? '')?.[0];
    expect(steps.filter(({ text }) => where.includes(text)).map(({ note }) => note)).toEqual([
      `on ${server}`,
      '',
      'the lines of client A to all servers',
      '',
      server,
    ]);
    // The proxy's losses are seeded: some of these 40 packets are always among them.
    expect(Math.max(...steps.filter(({ text }) => writes.includes(text)).map(({ ms }) => ms))).toBeGreaterThanOrEqual(
      200,
    );
    const saved = readRecording(readFileSync(events));
    expect([saved.passedOver, Object.values(saved.sessions)]).toEqual([[], ['A']]);
    expect(saved.events.filter((event) => event.kind === 'quorum' && event.op === 'setData')).toHaveLength(
      writes.length,
    );
    expect(saved.events.findLast(({ kind }) => kind === 'said')).toMatchObject({ client: 'exec', text: 'true' });
  },
  TEST_MS,
);

test(
  'a wrong script is told whole, and as an error to CI; a script in the place of the report stays',
  async () => {
    const file = join(home, 'wrong.lab');
    const junit = join(home, 'reports/wrong.xml');
    writeFileSync(file, 'kil 1\nkill 4');
    const run = zooscope(home, ['lab', 'run', file, '--junit', junit]);
    expect(await run.ended).toBe(2);
    expect(run.err()).toMatch(/^zooscope: .*wrong.lab: line 1: .*\nzooscope: .*wrong.lab: line 2: .*\n$/);
    expect(readFileSync(junit, 'utf8')).toMatch(
      /errors="1"[^]*<error type="BadLabScript" message=".*wrong.lab: line 1[^]*line 2: .*<\/error>/,
    );
    expect(await zooscope(home, ['lab', 'run', junit, '--junit', file]).ended).toBe(2);
    expect(readFileSync(file, 'utf8')).toBe('kil 1\nkill 4');
  },
  TEST_MS,
);

describeWith(['java', 'zookeeper'], 'on Apache’s servers', () => {
  test(
    'a cut line deposes the leader, and a wrong expectation fails with its line',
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
      const run = zooscope(home, ['lab', 'run', file, '--json', '--junit', junit], { JVMFLAGS: quickJava().join(' ') });
      expect(await run.ended, run.err()).toBe(1);
      expect(JSON.parse(run.out()), run.out()).toMatchObject({ ok: false, engine: 'apache', notRun: 0 });
      expect(readFileSync(junit, 'utf8')).toMatch(/<failure message=".*cut.lab:8: failed/);
    },
    TEST_MS,
  );
});
