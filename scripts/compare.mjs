/**
 * `npm run compare [-- [BASE] [--candidate COMMIT] [--filter TEXT]… [--list]]` runs the same scenarios with the last
 * release and with the working tree, and prints what changed. See test/compare/README.md.
 */
import { parseArgs } from 'node:util';
import { buildAppIfStale } from './build-where-stale.mjs';
import { importSource } from './lib/import-source.mjs';

const USAGE = 'Usage: npm run compare -- [BASE] [--candidate COMMIT] [--filter TEXT]... [--list]';

try {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      candidate: { type: 'string' },
      filter: { type: 'string', multiple: true, default: [] },
      list: { type: 'boolean', default: false },
    },
  });
  if (positionals.length > 1) throw new Error('Name at most one base commit.');

  const { compare, selectScenarios } = await importSource('test/compare/compare.ts');
  const scenarios = selectScenarios(values.filter);
  if (values.list) {
    for (const { name } of scenarios) console.log(name);
  } else {
    if (values.candidate === undefined) await buildAppIfStale();
    const hasPassed = await compare({ base: positionals[0], candidate: values.candidate, scenarios });
    process.exitCode = hasPassed ? 0 : 1;
  }
} catch (error) {
  console.error(`compare: ${/** @type {Error} */ (error).message}\n${USAGE}`);
  process.exit(2);
}
