/** Defines the command-line syntax of `zooscope demo` and the result of parsing it. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { tryParseConnectString } from '../../../../core/model/connect-string.ts';
import { isLoopback } from '../../../../core/model/server-address.ts';
import { parseConnectArgument } from '../../../../app/cli/arguments.ts';

export interface DemoCommand {
  readonly kind: 'demo';
  /** A connect string in which every server is on this machine. */
  readonly connect: string;
  /** Whether the demo exits when its standard input closes. */
  readonly exitWithParent: boolean;
}

const HELP_FOOTER = `
Three workers take turns at a lock, two schedulers stand for election, three instances of two services come and go, a
setting changes, a queue is filled and emptied: about one write in two seconds. SIGINT and SIGTERM end them.
`;

/** Registers the `demo` command with the commander program. */
export function addDemoCommand(program: Command, onParsed: (command: DemoCommand) => void): void {
  program
    .command('demo')
    .description('small clients that hold a lock, stand for election, register services: for trying things out')
    .argument('<hosts>', 'servers on this machine: 127.0.0.1:2181', parseLoopbackConnectString)
    .addOption(new Option('--exit-with-parent').hideHelp())
    .addHelpText('after', HELP_FOOTER)
    .allowExcessArguments(false)
    .action((connect: string, { exitWithParent = false }: { readonly exitWithParent?: boolean }) =>
      onParsed({ kind: 'demo', connect, exitWithParent }),
    );
}

/**
 * Accepts only servers on this machine, because the demo changes znodes and must not run on a shared ensemble.
 *
 * @throws InvalidArgumentError if a host is not a loopback address.
 */
function parseLoopbackConnectString(text: string): string {
  const connect = parseConnectArgument(text);
  const parsed = tryParseConnectString(connect);
  const remoteServer = parsed.ok ? parsed.target.servers.find(({ host }) => !isLoopback(host)) : undefined;
  if (remoteServer !== undefined)
    throw new InvalidArgumentError(
      `It is for servers on this machine (127.0.0.1), and ${remoteServer.host} may be somebody's.`,
    );
  return connect;
}
