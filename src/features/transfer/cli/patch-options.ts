/** Defines the syntax of `diff --patch` and `--ignore-field`. */

import { InvalidArgumentError, Option } from 'commander';
import { parseIgnoredField, type IgnoredField } from '#core/model/ignored-fields.ts';

export const createPatchOptions = (): Option[] => [
  new Option('--patch', 'print the differing settings or lines, with secrets masked'),
  new Option(
    '--ignore-field <[znode:]key>',
    'accept a different value of this key, in one znode or in all, but not a missing key. Formatting then does not count (repeatable)',
  ).argParser((text: string, previous: readonly IgnoredField[] = []) => {
    const field = parseIgnoredField(text);
    if (field === null) throw new InvalidArgumentError('expected a key such as db.host, or /shop/app.yml:db.host');
    return [...previous, field];
  }),
];
