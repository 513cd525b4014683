/** zkCli's transcript, typed into zkCli on one Apache server and into the console on another: the same results, refusals and events. */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApacheStandalone } from '../support/apache.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { openConsole } from './console-support.ts';
import { startApp } from './services-app.ts';
import { cliScripts } from './zkcli-scripts.ts';
import { runCliScript } from './zkcli.ts';

/** Where the console is meant to differ (docs/console.md); console.test.ts has these. */
const MEANT = new Set([
  'create n',
  'get n',
  'sync n',
  'create /acl3 data world:anyone:xyz',
  'setquota -n 1 /zookeeper',
  'addauth nonsense x',
  // zkCli 3.8 has not yet these flags.
  'get -b /n/data',
  'get -x /n/data',
  'removewatches /w -p',
  'removewatches /w -r',
  // Of the program itself.
  'bogus',
  'ls -?',
  'history',
  'redo 1',
  'redo',
  'printwatches maybe',
  'version',
  'help',
]);
/** zkCli's refusals that the console begins with the same words. */
const ANSWER =
  /^(Node does not exist|Node already exists|Node not empty|Insufficient permission|version No is not valid|Acl is not valid(?! : null)|Ephemerals cannot|Quota has exceeded|Arguments are not valid|Not connected)/;
const OTHER_REFUSAL =
  /Exception|KeeperErrorCode|must |cannot be|does not exist|has a (parent|child)|^Invalid path|not valid|out of range|^\w+ (\[-|path$|path \[)/;

/** Each client takes other steps to the same end, so that zxids differ. */
const masked = (lines: readonly string[]): string[] =>
  lines
    .filter((line) => line !== '' && !line.startsWith('[Warning]'))
    .map((line) => line.replace(/^(.time|.Zxid) = .*/, '$1').replace(/^(ephemeralOwner) = (?!0x0$).*/, '$1'));
const eventOf = (line: string): string => line.replace(/ zxid:.*/, '');

describeWith(['java', 'zookeeper'], 'the console beside zkCli', () => {
  let groups: ServersHandle[] = [];
  const app = startApp();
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

  test.each(cliScripts)('$name', async (script) => {
    // Without -m, zkCli takes the mode of the addWatch before, against its own help.
    const commands = script.commands
      .filter((command) => !MEANT.has(command))
      .map((command) => command.replace('addWatch /', 'addWatch -m PERSISTENT_RECURSIVE /'));
    const [theirServer = '', ourServer = ''] = groups.map(({ connectString }) => connectString);
    const theirs = await runCliScript(theirServer, commands);
    const ours = openConsole(app, await app.open(ourServer, { name: script.name }));
    for (const [at, command] of commands.entries()) {
      const printed = command.startsWith('connect') ? [] : masked(theirs.outputs[at + 1]!.slice(1));
      const { data, error } = await ours.type(command.replace('{server}', ourServer), 'y');
      const answer = ANSWER.exec(printed.at(-1) ?? '')?.[1];
      if (answer !== undefined) expect.soft(error ?? '', command).toContain(answer);
      else if (OTHER_REFUSAL.test(printed.at(-1) ?? '')) expect.soft(error, command).not.toBeNull();
      else expect.soft({ data: masked(data), error }, command).toEqual({ data: printed, error: null });
    }
    await ours.ok('sync /; close');
    const changes = (events: readonly string[]): string[] =>
      events.filter((event) => event.includes('type:Node')).map(eventOf);
    expect(changes(ours.events)).toEqual(changes(theirs.events));
  });
});
