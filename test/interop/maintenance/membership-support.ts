/** Runs the membership commands on Apache servers, with an `--exec` command that the test process carries out. */

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { expect } from 'vitest';
import { apacheLauncher } from '../../support/apache.ts';
import {
  startChangingEnsemble,
  type ChangingEnsemble,
  type ChangingEnsembleSpec,
} from '../../support/changing-ensemble.ts';
import { runKazooScript } from '../../support/kazoo.ts';
import type { ServerEngine } from '../../support/server-process.ts';
import { getTransferTestJvmOptions, spawnCliCommand, type RunningCliProcess } from '../transfer/support.ts';

const EXEC_SCRIPT = `
const [url, file] = process.argv.slice(2);
fetch(url, { method: 'POST', body: require('node:fs').readFileSync(file) }).then(({ ok }) => process.exit(ok ? 0 : 7));
`;

/** Lets another server win the election. A leader that wins it at its start reports outdated members without `conf`. */
const LEADER_DOWNTIME_MS = 1_000;

export interface MembershipFixture extends ChangingEnsemble {
  /** The options that apply a change without a user. */
  readonly unattended: readonly string[];
  /** Handles the `--exec` command, which fails if this function throws. By default, it restarts the server. */
  onExec: (id: number, lines: string) => Promise<void>;
  restart(id: number, lines: string): Promise<void>;
  /** Starts `zooscope cluster VERB HOSTS …` as the superuser. */
  spawn(verb: string, ...args: readonly string[]): RunningCliProcess;
  /** Returns the IDs in a server's own configuration, with `o` after an observer, as kazoo reads them. */
  readMembers(id: number): Promise<string>;
}

export async function startMembershipFixture(
  spec: Omit<ChangingEnsembleSpec, 'engine'> & { readonly engine?: ServerEngine },
): Promise<MembershipFixture> {
  const engine = { kind: 'apache', launcher: apacheLauncher } as const;
  const ensemble = await startChangingEnsemble({ engine, jvm: getTransferTestJvmOptions(), ...spec });
  const http = createServer((request, response) => {
    void text(request)
      .then((lines) => fixture.onExec(Number(request.url?.slice(1)), lines))
      .catch(() => (response.statusCode = 500))
      .then(() => response.end());
  }).listen(0, '127.0.0.1');
  await once(http, 'listening');
  const script = join(ensemble.directory, 'exec.cjs');
  writeFileSync(script, EXEC_SCRIPT);
  const url = `http://127.0.0.1:${(http.address() as AddressInfo).port}/{id}`;
  const fixture: MembershipFixture = {
    ...ensemble,
    unattended: [
      '--yes',
      '--step-timeout',
      '90s',
      '--settle',
      '0',
      '--exec',
      `"${process.execPath}" "${script}" ${url} {config}`,
    ],
    onExec: (id, lines) => fixture.restart(id, lines),
    async restart(id, lines) {
      const wasLeader = (await ensemble.server(id).mode()) === 'leader';
      await ensemble.stopAndConfigure(id, lines);
      if (wasLeader) await delay(LEADER_DOWNTIME_MS);
      await ensemble.server(id).start({ waitServing: false });
    },
    spawn: (verb, ...args) =>
      spawnCliCommand({ home: join(ensemble.directory, 'home') }, 'cluster', verb, ensemble.connectString, ...args),
    async readMembers(id) {
      const script =
        'zk = KazooClient(args)\nzk.start(60)\nresult = zk.get("/zookeeper/config")[0].decode()\nzk.stop()';
      const config = String(await runKazooScript(script, ensemble.server(id).connectString));
      const members = [...config.matchAll(/^server\.(\d+)=.*:(?:participant|(o)bserver)/gm)];
      return members.map(([, member, observer = '']) => `${member}${observer}`).join();
    },
    async [Symbol.asyncDispose]() {
      http.close();
      await ensemble[Symbol.asyncDispose]();
    },
  };
  return fixture;
}

/**
 * Runs a change to its end, but kills Zooscope during every step and then runs the same command again. The `--exec`
 * commands that are running at that moment alternately complete, fail immediately, or fail after they stopped their server.
 *
 * @returns The number of kills.
 */
export async function runWithKills(fixture: MembershipFixture, verb: string, ...args: string[]): Promise<number> {
  const attempted = new Set<string>();
  const completed: string[] = [];
  let kills = 0;
  for (;;) {
    const { child, ended } = fixture.spawn(verb, ...args, ...fixture.unattended, '--json');
    const killOnce = (step: string): boolean => !attempted.has(step) && attempted.add(step) && child.kill('SIGKILL');
    fixture.onExec = async (id, lines) => {
      const outcome = killOnce(`${id} ${lines}`) ? (attempted.size + 1) % 3 : 2;
      if (outcome === 1) await fixture.server(id).stop();
      if (outcome !== 2) throw new Error('the command was interrupted');
      completed.push(`${id} ${lines}`);
      await fixture.restart(id, lines);
    };
    child.stdout?.on('data', (output: string) => {
      // The first kill precedes the reconfig, and the second one races with it.
      if (/"type":"step".*"kind":"reconfig"/.test(output) && !killOnce('before reconfig'))
        setTimeout(() => killOnce('during reconfig'), 40);
    });
    const result = await ended;
    if (result.code !== 'SIGKILL') {
      expect(result.code, result.out + result.err).toBe(0);
      // A leader that leaves is restarted a second time with the same lines, so that it steps down.
      const staying = completed.filter((step) => !step.startsWith(`${args[args.indexOf('--server') + 1]} `));
      expect(staying, 'a completed step was repeated').toEqual([...new Set(staying)]);
      return kills;
    }
    kills++;
  }
}

/** Runs a membership change that must succeed, and returns its output. */
export const runUnattended = async (...[fixture, verb, ...args]: Parameters<typeof runWithKills>): Promise<string> => {
  const { code, out, err } = await fixture.spawn(verb, ...args, ...fixture.unattended).ended;
  expect(code, out + err).toBe(0);
  return out;
};
