/** Defines the command-line syntax of `zooscope lab` and the result of parsing it. */

import { Argument, Option, type Command } from 'commander';
import { LOCAL_SERVER_ENGINES, type LocalServerEngineName } from '../../local-ensemble/contract.ts';
import { LAB_SCRIPT_GRAMMAR } from '../core/script/grammar.ts';

interface LabOptions {
  readonly engine?: LocalServerEngineName;
  readonly zookeeper?: string;
  readonly json?: boolean;
  readonly junit?: string;
  readonly events?: string;
  readonly story?: boolean;
}

export interface LabCommand extends LabOptions {
  readonly kind: 'lab';
  readonly action: 'run' | 'check';
  readonly file: string;
}

const HELP_FOOTER = `
The lines of a script (docs/reference/lab-scripts.md):
${Object.values(LAB_SCRIPT_GRAMMAR)
  .map((form) => `  ${form}`)
  .join('\n')}

WHO is a server's number, leader, follower, observer, a name, or "server of NAME": the one to which a program or
client is connected. "cut NAME" cuts the program itself off. Programs find the servers in $ZOOKEEPER_CONNECT.
TEXT and VALUE with blanks stand in quotes. "says" looks at what came after the last fault and the last match;
"does not say" at all since the last fault, or since SUCCESSOR said the same.

  spawn svc python3 -u service.py
  expect svc says "have lock"
  kill leader
  expect leader
  expect svc never said "lost lock"

Exit code: 0 all steps passed, 1 one failed, 2 the script is wrong or could not be begun, 130 interrupted.
`;

/** Registers the `lab` command with the commander program. */
export function addLabCommand(program: Command, onParsed: (command: LabCommand) => void): void {
  program
    .command('lab')
    .description('test a service against faults: run a script on an ensemble that is made for it')
    .usage('run|check [options] <file>')
    .addArgument(new Argument('<action>', 'run the script, or only read it').choices(['run', 'check']))
    .argument('<file>', 'the script')
    .addOption(new Option('--engine <engine>', 'whose servers, whatever the script says').choices(LOCAL_SERVER_ENGINES))
    .option('--zookeeper <folder>', 'where Apache ZooKeeper is')
    .option('--story', 'tell what the ensemble did also when all steps pass')
    .option('--json', 'print the report as JSON')
    .option('--junit <file>', 'write the report as JUnit XML')
    .option('--events <file>', 'write the events as lines of JSON')
    .addHelpText('after', HELP_FOOTER)
    .allowExcessArguments(false)
    .action((action: LabCommand['action'], file: string, options: LabOptions) =>
      onParsed({ kind: 'lab', action, file, ...options }),
    );
}
