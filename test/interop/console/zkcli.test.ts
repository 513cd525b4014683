/** Tests that Apache's zkCli prints the same output with our server as with Apache's. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startApacheEnsemble, startApacheStandalone } from '../../support/apache.ts';
import { installedApacheHasChange } from '../../support/apache-releases.ts';
import { startEmbeddedEnsemble, startEmbeddedStandalone, type ServerGroupHandle } from '../../support/embedded.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import { makeServerLeader } from '../server-ensemble/scenario-context.ts';
import { ZKCLI_ONE_SHOT_COMMANDS, ZKCLI_SCRIPTS } from './zkcli-scripts.ts';
import { runZkCliOnce, runZkCliCommands, type ZkCliReport } from './zkcli.ts';

/**
 * Older releases do not require READ permission for exists, so our server is configured to match the installed
 * release.
 */
const MATCH_APACHE_OPTIONS = [`-Dzookeeper.zooscope.existsNeedsRead=${installedApacheHasChange('existsNeedsRead')}`];

/** Each script starts a JVM, and prints nearly the same on an ensemble as on a standalone server. */
const SERVER_COUNTS = pickValueForRegularOrSoakRun({ regular: [1], soak: [1, 3] });

/** Runs all scripts and one-shot commands on one server, in order. */
async function runScripts(server: string): Promise<Map<string, ZkCliReport>> {
  const reports = new Map<string, ZkCliReport>();
  for (const { name, commands } of ZKCLI_SCRIPTS) reports.set(name, await runZkCliCommands(server, commands));
  for (const command of ZKCLI_ONE_SHOT_COMMANDS) reports.set(command.join(' '), await runZkCliOnce(server, command));
  return reports;
}

/** Masks the ports and epochs. Each ensemble has its own ports, and may have held a different number of elections. */
function maskPortsAndEpochs(outputs: ZkCliReport['outputs'] | undefined): ZkCliReport['outputs'] | undefined {
  return outputs?.map((lines) =>
    lines.map((line) =>
      line.replace(/127\.0\.0\.1:\d+:\d+/g, '(ports)').replace(/\b(0x|version=)[1-9]([\da-f]{8})\b/g, '$1(epoch)$2'),
    ),
  );
}

/** Events have their zxid in decimal. Only its counter is kept. */
const maskEventEpochs = (report: ZkCliReport | undefined) =>
  report?.events.map((event) => event.replace(/(?<=zxid: )\d+/, (zxid) => String(BigInt.asUintN(32, BigInt(zxid)))));

describe.each(SERVER_COUNTS)('zkCli with %d Apache or embedded servers', (members) =>
  describeWithPrerequisites(['java', 'zookeeper'], 'prints the same output', () => {
    let running: ServerGroupHandle[] = [];
    let apache = new Map<string, ZkCliReport>();
    let embedded = new Map<string, ZkCliReport>();

    beforeAll(async () => {
      // zkCli abandons some sessions. They must not expire, because each server would use a zxid at a different point.
      const timeouts = { minSessionTimeout: '1200000', maxSessionTimeout: '1200000' };
      const config = { ...timeouts, tickTime: '2000', reconfigEnabled: 'true', enforceQuota: 'true' };
      const jvm = [
        '-Dzookeeper.extendedTypesEnabled=true',
        '-Dzookeeper.DigestAuthenticationProvider.superDigest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=',
      ];
      running = await Promise.all([
        members > 1
          ? startApacheEnsemble({ servers: members, config, jvm: [...jvm, '-Dfile.encoding=UTF-8'] })
          : startApacheStandalone({ config, jvm: [...jvm, '-Dfile.encoding=UTF-8'] }),
        members > 1
          ? startEmbeddedEnsemble({ servers: members, config, jvm: [...jvm, ...MATCH_APACHE_OPTIONS] })
          : startEmbeddedStandalone({ config, jvm: [...jvm, ...MATCH_APACHE_OPTIONS] }),
      ]);
      // Make server 3 the leader. One of the zkCli scripts changes the address of server 2, so server 2 must not be the
      // leader.
      if (members > 1) for (const group of running) await makeServerLeader(group, 3);
      const servers = running.map((group) => group.server(1).connectString);
      [apache, embedded] = (await Promise.all(servers.map((server) => runScripts(server)))) as [
        typeof apache,
        typeof embedded,
      ];
    });
    afterAll(() => Promise.all(running.map((group) => group.stopAll())));

    test.each(ZKCLI_SCRIPTS.map(({ name, commands }) => ({ name, commands })))('$name', ({ name, commands }) => {
      const theirs = apache.get(name);
      expect(theirs?.outputs.length).toBe(commands.length + 2);
      expect(maskPortsAndEpochs(embedded.get(name)?.outputs)).toEqual(maskPortsAndEpochs(theirs?.outputs));
      expect(maskEventEpochs(embedded.get(name))).toEqual(maskEventEpochs(theirs));
    });

    test.each(ZKCLI_ONE_SHOT_COMMANDS.map((command) => command.join(' ')))('as arguments: %s', (name) => {
      expect(apache.get(name)?.exitCode).not.toBeNull();
      expect(embedded.get(name)).toEqual(apache.get(name));
    });
  }),
);
