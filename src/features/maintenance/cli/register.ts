/** Registers `zooscope cluster` and its subcommands. */

import { addHelpExamples } from '#app/shared/cli/help-examples.ts';
import type { CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { createClientCommandDeps, createTerminationSignal } from '#app/shared/cli/run-context.ts';
import { canStopCommand } from './can-stop-command.ts';
import { MEMBER_COMMANDS } from './members/commands.ts';
import { restartCommand } from './restart-command.ts';
import { statusCommand } from './status-command.ts';
import { addClusterSubcommand, type ClusterSubcommand, type ParsedClusterCommand } from './subcommand.ts';

const SUBCOMMANDS: readonly ClusterSubcommand[] = [statusCommand, canStopCommand, restartCommand, ...MEMBER_COMMANDS];

export const maintenanceCli: CliCommandRegistration<ParsedClusterCommand> = {
  kind: 'cluster',
  group: 'Maintenance:',
  order: 450,
  define(program, onParsed, argv, env) {
    const cluster = program
      .command('cluster')
      .description('show the servers of an ensemble, restart them safely and change its members')
      .helpCommand(false)
      .addHelpText('afterAll', '\nDocumentation: docs/maintenance.md');
    addHelpExamples(cluster, [['Show the servers of an ensemble', 'zooscope cluster status zk-1:2181']]);
    for (const subcommand of SUBCOMMANDS) addClusterSubcommand(cluster, subcommand, onParsed, argv, env);
  },
  async run({ subcommand, options, target }, context) {
    const { runClusterCommand } = await import('./run-cluster.ts');
    const deps = { ...createClientCommandDeps(context), signal: createTerminationSignal() };
    return runClusterCommand(target, options.zooCfg, deps, (connected) => subcommand.run(options as never, connected));
  },
};
