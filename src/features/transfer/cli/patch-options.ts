/** Defines the syntax of `--patch` and `--ignore-field`. */

import { InvalidArgumentError, Option } from 'commander';
import { parseIgnoredField, type IgnoredField } from '#core/model/ignored-fields.ts';
import type { PatchArguments } from './parsed-command.ts';
import type { RawTransferOptions } from './raw-options.ts';

const createIgnoreFieldOption = (description: string): Option =>
  new Option('--ignore-field <[znode:]key>', description).argParser(
    (text: string, previous: readonly IgnoredField[] = []) => {
      const field = parseIgnoredField(text);
      if (field === null) throw new InvalidArgumentError('expected a key such as db.host, or /shop/app.yml:db.host');
      return [...previous, field];
    },
  );

export const createPatchOptions = (): Option[] => [
  new Option('--patch', 'print the differing settings or lines, with secrets masked'),
  createIgnoreFieldOption(
    'accept a different value of this key, in one znode or in all, but not a missing key. Formatting then does not count (repeatable)',
  ),
];

export const createWritePatchOptions = (): Option[] => [
  new Option('--patch', 'with --dry-run or --save-plan, print the changed settings or lines, with secrets masked'),
  createIgnoreFieldOption('leave this key as the target has it, in one znode or in all (repeatable)'),
];

export function parseWritePatchOptions({ patch, ignoreField, dryRun, savePlan }: RawTransferOptions): PatchArguments {
  if (patch && !dryRun && savePlan === undefined)
    throw new InvalidArgumentError('--patch requires --dry-run or --save-plan');
  return { ...(patch && { patch }), ...(ignoreField && { ignoredFields: ignoreField }) };
}
