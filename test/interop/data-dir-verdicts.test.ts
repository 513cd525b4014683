/** Starts Apache's server on damaged data directories and on their repaired copies, and compares it with `inspect`. */

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { appDataDisk } from '../../src/features/data-dir/node/app-data-disk.ts';
import { inspectFiles } from '../../src/features/data-dir/core/inspect.ts';
import { newestTree } from '../../src/features/data-dir/core/moments.ts';
import { repairedFiles } from '../../src/features/data-dir/core/new-data-dir.ts';
import { resolveApacheClasspath } from '../support/apache-maven.ts';
import { quickJava } from '../support/apache.ts';
import { DATA_DIR_CASES } from '../support/data-dir-cases.ts';
import { MemberFiles } from '../support/data-dir-files.ts';
import { openDataDir, watch, writeZooCfg } from '../support/inspect-data-dir.ts';
import { freePorts } from '../support/ports.ts';
import { guardProcess, removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { describeWith, requireParts } from '../support/requirements.ts';
import { bySuite } from '../support/soak.ts';

const INSTALLED = 'the installed release';
/** The release, whether its files have digests, and Java options. */
const SERVERS: readonly (readonly [string, boolean, ...string[]])[] = [
  [INSTALLED, true],
  ['3.4.14', false],
  ['3.9.7', true],
  ['3.9.7', false, '-Dzookeeper.digest.enabled=false'],
];

/** @returns for each dataDir `starts ZXID CHILDREN` or `fails REASON` */
async function startServers(release: string, jvm: readonly string[], dataDirs: readonly string[]): Promise<string[]> {
  const { java, zookeeper } = requireParts('java', 'zookeeper');
  const classpath = release === INSTALLED ? zookeeper.classpath : await resolveApacheClasspath(release);
  // The second member never runs. The first gets new ports each time, because a failed start leaves them bound.
  const [quorumPort, ...absent] = await freePorts(3);
  const configs: string[] = [];
  for (const dataDir of dataDirs) {
    const [clientPort, electionPort] = await freePorts(2);
    const members = [`server.1=127.0.0.1:${quorumPort}:${electionPort}`, `server.2=127.0.0.1:${absent.join(':')}`];
    const settings = ['tickTime=500', 'initLimit=5', 'syncLimit=5', 'admin.enableServer=false'];
    configs.push(
      writeZooCfg(dataDir, `clientPort=${clientPort}`, 'clientPortAddress=127.0.0.1', ...members, ...settings),
    );
  }
  const program = fileURLToPath(new URL('../support/StartServers.java', import.meta.url));
  const args = [...quickJava(), '-Dzookeeper.jmx.log4j.disable=true', ...jvm, '-cp', classpath, program];
  const run = promisify(execFile)(java.command, args, { maxBuffer: 256e6 });
  guardProcess(run.child);
  run.child.stdin?.end(`${configs.join('\n')}\n`);
  return [...(await run).stdout.matchAll(/^= (.*?)\r?$/gm)].map(([, result = '']) => result);
}

interface Expectation {
  readonly title: string;
  readonly dataDir: string;
  /** What a server prints if it has all the data. */
  readonly complete: string;
  /** Whether it should have; null if either is right. */
  readonly starts: boolean | null;
}

async function prepareDirectories(home: string, hasDigests: boolean): Promise<Expectation[]> {
  const expectations: Expectation[] = [];
  for (const [index, { title, damage, varies }] of DATA_DIR_CASES.entries()) {
    const files = new MemberFiles(join(home, String(index)), hasDigests);
    damage(files);
    const dir = await openDataDir(home, writeZooCfg(files.dataDir));
    const { starts, confidence, remedies } = await inspectFiles(dir, watch);
    expectations.push({
      title,
      dataDir: files.dataDir,
      complete: `starts ${files.lastZxid} ${files.children}`,
      starts: varies === true && confidence !== 'confirmed' ? null : starts,
    });
    if (!remedies.includes('repairedCopy')) continue;
    const past = await newestTree(dir, watch);
    // The copy skips the zxids of which the snapshot has parts.
    const zxid = past.horizon > past.zxid ? past.horizon : past.zxid;
    const complete = `starts ${zxid} ${past.tree.children('/app')?.length ?? 0}`;
    // A copy that is recommended without `resync` must lose nothing.
    if (!remedies.includes('resync')) expect(complete, title).toBe(expectations.at(-1)?.complete);
    const dataDir = `${files.dataDir}-repaired`;
    await appDataDisk(home).write(dataDir, await repairedFiles(dir, past), files.dataDir);
    expectations.push({ title: `${title}, repaired`, dataDir, complete, starts: true });
  }
  return expectations;
}

describeWith(['java', 'zookeeper'], 'the verdicts of inspect', () => {
  test.for(bySuite({ regular: SERVERS.slice(0, 1), soak: SERVERS }))(
    'agree with %s (digests: %s)',
    { timeout: 600_000 },
    async ([release, hasDigests, ...jvm]) => {
      const home = temporaryDirectory('verdicts-');
      onTestFinished(() => removeTemporaryDirectory(home));
      const expectations = await prepareDirectories(home, hasDigests);
      const dataDirs = expectations.map(({ dataDir }) => dataDir);
      const results = await startServers(release, jvm, dataDirs);
      expect(results).toHaveLength(expectations.length);
      const disagreements = expectations.flatMap(({ title, complete, starts }, index) =>
        starts === null || starts === (results[index] === complete) ? [] : [`${title}: ${results[index]}`],
      );
      expect(disagreements).toEqual([]);
      expect(results.join('\n')).toContain('Unreasonable length = 2400');
    },
  );
});
