/**
 * `npm run test:release [-- PART…]` runs every test of the project. RELEASING.md describes it.
 * The exit code is 0 if all selected parts have passed, 1 if not, and 2 for a usage error or a changed checkout.
 */
import { repositoryRoot } from './testing/processes.mjs';
import { listReleaseParts } from './testing/release-parts.mjs';
import { ReleaseRun } from './testing/release-run.mjs';

/** @param {string} message @returns {never} */
function fail(message) {
  console.error(`npm run test:release: ${message}`);
  process.exit(2);
}

/** @param {{ name: string }} part @param {string} group */
const isInGroup = ({ name }, group) => `${name}/`.startsWith(`${group}/`);

const OPTIONS = ['--list', '--report'];
const USAGE = 'Usage: npm run test:release -- [--list | --report] [PART...]';

// Without `--`, npm turns an option into a variable, and the whole check would start.
const misplaced = OPTIONS.find((option) => process.env[`npm_config_${option.slice(2)}`] !== undefined);
if (misplaced !== undefined) fail(`put -- before ${misplaced}.\n${USAGE}`);

const args = process.argv.slice(2);
const groups = args.filter((argument) => !OPTIONS.includes(argument));
const parts = listReleaseParts();
const unknown = groups.find((group) => !parts.some((part) => isInGroup(part, group)));
if (unknown !== undefined) fail(`'${unknown}' is not a part. The option --list prints them.\n${USAGE}`);
const selected = parts.filter((part) => groups.length === 0 || groups.some((group) => isInGroup(part, group)));

if (args.includes('--list')) {
  console.log(selected.map(({ name }) => name).join('\n'));
} else {
  const run = new ReleaseRun(repositoryRoot);
  // Naming a part repeats it after a fix.
  const acceptsAncestor = groups.length === 0;
  for (const part of args.includes('--report') ? [] : selected) {
    const hasPassedBefore = run.hasPassed(part, acceptsAncestor);
    console.log(`--- ${part.name}${hasPassedBefore ? '' : `: ${run.getFile(part, 'log')}`}`);
    const result = run.runPart(part, acceptsAncestor);
    if (result === null)
      fail(`the checkout differs from ${run.commit}. Commit or discard what git status lists, and run again.`);
    console.log(hasPassedBefore ? `Not run again, because it passed on ${result.commit.slice(0, 8)}.` : result.summary);
    run.writeReport(parts);
  }
  console.log(`\n${run.writeReport(parts)}`);
  process.exitCode = selected.every((part) => run.readResult(part)?.passed) ? 0 : 1;
}
