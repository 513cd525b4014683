/** Registers `zooscope check`, `watch` and `rules`. */

import type { CliRegistration } from '../../../app/cli/registration.ts';
import { createClientDeps, endSignal } from '../../../app/cli/run-context.ts';
import { addMonitoringCommands, MONITORING_VERBS, type MonitoringCommand } from './command.ts';

export const healthCli: CliRegistration<MonitoringCommand> = {
  kind: 'monitoring',
  names: MONITORING_VERBS,
  group: 'Health:',
  order: 400,
  define: addMonitoringCommands,
  async run(command, context) {
    const { runMonitoring } = await import('./run-monitoring.ts');
    return runMonitoring({ ...createClientDeps(context), command, stdout: process.stdout, signal: endSignal() });
  },
};
