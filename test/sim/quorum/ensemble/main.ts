/**
 * The entry point of the simulator: `node sim.mjs FROM COUNT STRIDE` runs the seeds and prints one JSON line for each.
 *
 * SIM_FAULTS=0,3,5 keeps only those faults of the plan. SIM_LOGS=1 adds the servers' logs to the trace. SIM_OLD=1 makes
 * one server act as an older release.
 */

import { runEnsembleSimulation, type EnsembleSimulationReport } from './ensemble-world.ts';

const [from = 1, count = 1, stride = 1] = process.argv.slice(2, 5).map(Number);
const faults = process.env['SIM_FAULTS'];
const withLogs = process.env['SIM_LOGS'] !== undefined;
const withOld = process.env['SIM_OLD'] !== undefined;
const withTrace = withLogs || process.env['SIM_SEED'] !== undefined;
let report: Partial<EnsembleSimulationReport> = {};

process.on('unhandledRejection', (error) => {
  process.stdout.write(
    `${JSON.stringify({ ...report, violations: [`uncaught exception: ${error instanceof Error ? (error.stack ?? '') : String(error)}`] })}\n`,
  );
  process.exit(1);
});

for (let i = 0; i < count; i++) {
  const seed = from + i * stride;
  report = { seed };
  report = await runEnsembleSimulation({
    seed,
    withLogs,
    withOld,
    ...(faults === undefined ? {} : { onlyFaults: new Set(faults.split(',').map(Number)) }),
  });
  const { violations = [] } = report;
  const { trace, ...rest } = report;
  process.stdout.write(`${JSON.stringify(violations.length > 0 || withTrace ? { ...rest, trace } : rest)}\n`);
}
