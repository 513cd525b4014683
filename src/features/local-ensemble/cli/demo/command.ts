/** What `zooscope demo` was asked for, and how it is written on the command line. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { readConnectString } from '../../../../core/model/connect-string.ts';
import { isLoopback } from '../../../../core/model/server-names.ts';
import { readConnect } from '../../../../app/cli/arguments.ts';

export interface DemoCommand {
  readonly kind: 'demo';
  /** A connect string; every server is on this machine. */
  readonly connect: string;
  /** It ends when its standard input does. */
  readonly exitWithParent: boolean;
}

const MORE = `
Three workers take turns at a lock, two schedulers stand for election, three instances of two services come and go, a
setting changes, a queue is filled and emptied: about one write in two seconds. SIGINT and SIGTERM end them.
`;

/** Adds the command to a program. */
export function addDemoCommand(program: Command, choose: (command: DemoCommand) => void): void {
  program
    .command('demo')
    .description('small clients that hold a lock, stand for election, register services: for trying things out')
    .argument('<hosts>', 'servers on this machine: 127.0.0.1:2181', readOwnServers)
    .addOption(new Option('--exit-with-parent').hideHelp())
    .addHelpText('after', MORE)
    .allowExcessArguments(false)
    .action((connect: string, { exitWithParent = false }: { readonly exitWithParent?: boolean }) =>
      choose({ kind: 'demo', connect, exitWithParent }),
    );
}

/** What plays with nodes has no business where others work. @throws InvalidArgumentError */
function readOwnServers(text: string): string {
  const connect = readConnect(text);
  const reading = readConnectString(connect);
  const foreign = reading.ok ? reading.target.servers.find(({ host }) => !isLoopback(host)) : undefined;
  if (foreign !== undefined)
    throw new InvalidArgumentError(
      `It is for servers on this machine (127.0.0.1), and ${foreign.host} may be somebody's.`,
    );
  return connect;
}
