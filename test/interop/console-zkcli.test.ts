/**
 * Runs the same scripts in zkCli on one Apache server and in the console on another, and compares results, errors and
 * events.
 */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApacheStandalone } from '../support/apache.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';
import { openTestConsole } from './console-support.ts';
import { startInteropApp } from './services-app.ts';
import { ZKCLI_SCRIPTS } from './zkcli-scripts.ts';
import { runZkCliCommands } from './zkcli.ts';

/**
 * The commands for which the console differs from zkCli on purpose (see docs/console.md). The main console tests cover
 * them.
 */
const INTENDED_DIFFERENCES = new Set([
  'create n',
  'get n',
  'sync n',
  'create /acl3 data world:anyone:xyz',
  'setquota -n 1 /zookeeper',
  'addauth nonsense x',
  // zkCli 3.8 does not have these flags yet.
  'get -b /n/data',
  'get -x /n/data',
  'removewatches /w -p',
  'removewatches /w -r',
  // These commands concern the shell itself, not ZooKeeper.
  'bogus',
  'ls -?',
  'history',
  'redo 1',
  'redo',
  'printwatches maybe',
  'version',
  'help',
]);
/** Matches the zkCli errors for which the console's message starts with the same text. */
const SHARED_ERROR_PREFIX =
  /^(Node does not exist|Node already exists|Node not empty|Insufficient permission|version No is not valid|Acl is not valid(?! : null)|Ephemerals cannot|Quota has exceeded|Arguments are not valid|Not connected)/;
const OTHER_ERROR =
  /Exception|KeeperErrorCode|must |cannot be|does not exist|has a (parent|child)|^Invalid path|not valid|out of range|^\w+ (\[-|path$|path (data )?\[)/;
/** Later releases of zkCli describe each option below the usage line. */
const OPTION_HELP = /^ -\w /;

/**
 * Masks zxids, times and session ids. Zxids differ because the two clients use different requests for the same result.
 */
const maskVolatileFields = (lines: readonly string[]): string[] =>
  lines
    .filter((line) => line !== '' && !line.startsWith('[Warning]'))
    .map((line) => line.replace(/^(.time|.Zxid) = .*/, '$1').replace(/^(ephemeralOwner) = (?!0x0$).*/, '$1'));
const stripZxid = (line: string): string => line.replace(/ zxid:.*/, '');

describeWithPrerequisites(['java', 'zookeeper'], 'the console compared with zkCli', () => {
  let groups: ServerGroupHandle[] = [];
  const app = startInteropApp();
  beforeAll(async () => {
    const jvm = [
      '-Dzookeeper.extendedTypesEnabled=true',
      '-Dzookeeper.DigestAuthenticationProvider.superDigest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=',
      '-Dfile.encoding=UTF-8',
    ];
    groups = await Promise.all(
      [1, 2].map(() =>
        startApacheStandalone({ config: { tickTime: '2000', reconfigEnabled: 'true', enforceQuota: 'true' }, jvm }),
      ),
    );
  });
  afterAll(async () => {
    await app.close();
    await Promise.all(groups.map((group) => group.stopAll()));
  });

  test.each(ZKCLI_SCRIPTS)('$name', async (script) => {
    // Pass the mode explicitly with -m. Without -m, zkCli reuses the mode of the previous addWatch, instead of the
    // default that its help text names.
    const commands = script.commands
      .filter((command) => !INTENDED_DIFFERENCES.has(command))
      .map((command) => command.replace('addWatch /', 'addWatch -m PERSISTENT_RECURSIVE /'));
    const [theirServer = '', ourServer = ''] = groups.map(({ connectString }) => connectString);
    const theirs = await runZkCliCommands(theirServer, commands);
    const ours = openTestConsole(app, await app.open(ourServer, { name: script.name }));
    for (const [index, command] of commands.entries()) {
      const printed = command.startsWith('connect') ? [] : maskVolatileFields(theirs.outputs[index + 1]!.slice(1));
      const { data, error } = await ours.type(command.replace('{server}', ourServer), 'y');
      const errorPrefix = SHARED_ERROR_PREFIX.exec(printed.at(-1) ?? '')?.[1];
      if (errorPrefix !== undefined) expect.soft(error ?? '', command).toContain(errorPrefix);
      else if (OTHER_ERROR.test(printed.findLast((line) => !OPTION_HELP.test(line)) ?? ''))
        expect.soft(error, command).not.toBeNull();
      else expect.soft({ data: maskVolatileFields(data), error }, command).toEqual({ data: printed, error: null });
    }
    await ours.ok('sync /; close');
    const changes = (events: readonly string[]): string[] =>
      events.filter((event) => event.includes('type:Node')).map(stripZxid);
    expect(changes(ours.events)).toEqual(changes(theirs.events));
  });
});
