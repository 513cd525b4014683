/** The examples and notes in the help of the transfer commands. */

import type { Command, Option } from 'commander';
import { HAZARD_OPTIONS } from '#core/model/hazards.ts';
import { addHelpExamples, type HelpExample } from '#app/shared/cli/help-examples.ts';

const EXAMPLES: Readonly<Record<string, readonly HelpExample[]>> = {
  export: [
    ['Back up /app to a compressed file', 'zooscope export zk-1:2181 /app -o app.jsonl.gz'],
    ['Keep no file unless it shows one state', 'zooscope export zk-1:2181 /app -o app.jsonl --consistent'],
    ['Download a Solr configset', 'zooscope export zk-1:2181 /solr/configs/shop --format dir -o shop'],
    ['Export an earlier state from a data directory', 'zooscope export ./data /app -o app.jsonl --at yesterday'],
  ],
  import: [
    ['Preview an import', 'zooscope import app.jsonl.gz zk-1:2181 /app --policy overwrite --dry-run'],
    ['Save a plan for a review', 'zooscope import config zk-1:2181 /shop --policy overwrite --save-plan release.plan'],
    ['Apply exactly that plan', 'zooscope import config zk-1:2181 /shop --plan release.plan'],
    [
      'Restore the missing znodes of one subtree from an export of /',
      'zooscope import all.jsonl.gz zk-1:2181 /app --subpath /app --policy skip',
    ],
    ['Create a znode for each key', 'zooscope import application.yml zk-1:2181 /config/shop -p'],
  ],
  copy: [
    ['Copy /app to another ensemble', 'zooscope copy zk-1:2181 /app zk-9:2181 /app'],
    [
      'Preview the cost of keeping the counters',
      'zooscope copy zk-1:2181 /app zk-9:2181 /app --keep-counters --dry-run',
    ],
    [
      'Restore deleted znodes from a data directory',
      'zooscope copy ./data /app zk-1:2181 /app --at 14:05 --policy skip',
    ],
  ],
  move: [['Rename /app to /app-old', 'zooscope move zk-1:2181 /app zk-1:2181 /app-old']],
  delete: [
    ['Delete a znode without children', 'zooscope delete zk-1:2181 /app/flag'],
    ['List the znodes that would be deleted', 'zooscope delete zk-1:2181 /app-old --recursive --dry-run'],
    ['Archive and delete old jobs', "zooscope delete zk-1:2181 /jobs --where 'age > 30 d' --archive jobs.jsonl.gz"],
    ['Delete old jobs with their descendants', "zooscope delete zk-1:2181 /jobs --where 'age > 30 d' --subtrees"],
    ['Keep the five newest releases', "zooscope delete zk-1:2181 /releases --where 'age > 7 d' --keep-newest 5"],
  ],
  diff: [
    ['Compare /app on two ensembles', 'zooscope diff zk-1:2181 /app zk-9:2181 /app'],
    ['Compare a backup with the live subtree', 'zooscope diff app.jsonl.gz zk-1:2181 /app'],
  ],
};

const EVERYDAY_FLAGS: Readonly<Record<string, string>> = {
  export: '--output --consistent --format --redact --overwrite-file --exclude --at --dry-run --auth --json',
  import: '--policy --remove-extra --exclude --patch --save-plan --plan --acl --parents --dry-run --auth --json',
  copy: '--policy --remove-extra --exclude --patch --save-plan --plan --acl --at --dry-run --auth --json',
  diff: '--exclude --patch --ignore-field --at --auth --json',
};

const TWO_ENSEMBLES_NOTE = `
The options listed above from --tls to --connection apply to both ensembles. To
set an option for only one ensemble, append -from or -to, as in --ca-to.
`;

const EXIT_CODES = `Exit codes: 0 success, 1 some znodes failed or were skipped unexpectedly,
2 usage error or refused, 3 stopped early (run it again, with --resume if it had
made progress), 4 stopped and cannot be resumed, 130 interrupted.`;

const DIFF_EXIT_CODES = `Exit codes: 0 no visible differences, 1 differences found, some znodes are
unreadable, have hidden digest hashes or, with --strict, could not be compared
in full, 2 usage error, 4 stopped early, 130 interrupted.`;

const ADVANCED_FLAGS = new Set(
  `--inherit-acl --no-acl --keep-counters --archive --no-archive --skip-ignored --subpath --allow-edited
  --no-keep-counters --document --resume --restart --rate --timeout --jute-maxbuffer --data-dir --identity --undo-session
  --include-in-use --no-skip-ignored`.split(/\s+/),
);

const isAdvanced = (flag: string): boolean => ADVANCED_FLAGS.has(flag) || Object.hasOwn(HAZARD_OPTIONS, flag);

/** Moves the options that few commands need under their own heading. */
export const groupOptions = (options: readonly Option[]): Option[] =>
  options
    .map((option) => (isAdvanced(option.long ?? '') ? option.helpGroup('Advanced options:') : option))
    // The headings follow the order of their first options.
    .sort((a, b) => Number(a.helpGroupHeading !== undefined) - Number(b.helpGroupHeading !== undefined));

/** Adds the examples, the exit codes and the link to the manual to a transfer command's help. */
export function addTransferHelp(command: Command, hasTwoEnsembles: boolean): void {
  const exitCodes = command.name() === 'diff' ? DIFF_EXIT_CODES : EXIT_CODES;
  const everydayFlags = EVERYDAY_FLAGS[command.name()]?.split(' ');
  addHelpExamples(command, EXAMPLES[command.name()] ?? [], everydayFlags).addHelpText(
    'after',
    `${hasTwoEnsembles ? TWO_ENSEMBLES_NOTE : ''}\n${exitCodes}\nDocumentation: docs/transfer.md\n`,
  );
}
