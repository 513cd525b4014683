/** Defines the command-line syntax of `delete`, which deletes a znode, a whole subtree or the matches of a filter. */

import { InvalidArgumentError, Option } from 'commander';
import { createIntegerParser } from '#app/shared/cli/arguments.ts';
import { createArchiveOption, createNoArchiveOption, parseArchiveOption } from './archive-option.ts';
import { parseEnsembleSubtreeArguments } from './arguments.ts';
import type { AddTransferCommand } from './command-spec.ts';
import type { DeletionFilterArguments } from './parsed-command.ts';
import type { RawTransferOptions } from './raw-options.ts';
import { createYesOption } from '#app/shared/cli/yes-option.ts';

export function addDeleteCommand(add: AddTransferCommand): void {
  add(
    {
      usage: 'delete <connect> <path>',
      description: 'delete a znode, a subtree, or the znodes that match a filter',
      hasTwoEnsembles: false,
      isResumable: true,
      options: [
        new Option('-r, --recursive', 'delete the znode and all its descendants'),
        new Option(
          '--where <filter>',
          "delete only the descendants that match this filter, such as 'age > 30 d'. A match is skipped if any of its descendants remains",
        ).argParser(parseSingleFilter),
        new Option(
          '--subtrees',
          'with --where, delete each match with all its descendants. A match stays whole if any of them is ephemeral, unreadable, in use, changed or excluded, lacks the required age, or denies DELETE',
        ),
        new Option(
          '--keep-newest <count>',
          'with --where, keep the newest matches under each parent, by creation order and by sequence number, with their descendants',
        ).argParser(parseKeepNewest),
        createArchiveOption(),
        createNoArchiveOption(),
        new Option(
          '--save-large',
          'save large values too, although reading them can end a server whose heap is almost full',
        ),
        new Option('--include-in-use', 'with --where, also delete entries that a ClickHouse replica still needs'),
        createYesOption(),
        new Option('--ephemerals', 'also delete ephemeral znodes'),
      ],
    },
    ([connect = '', path = ''], options) => {
      if (options.saveLarge && options.archive === false)
        throw new InvalidArgumentError('--save-large cannot be used with --no-archive');

      const where = parseDeletionFilterOptions(options);
      const at = parseEnsembleSubtreeArguments(connect, path);
      return {
        verb: 'delete',
        at,
        yes: options.yes === true,
        ...(where === null && options.recursive !== true && { isLeaf: true }),
        ...(where !== null && options.recursive && !options.subtrees && { ignoresRecursive: true }),
        ...(where === null ? parseArchiveOption(options) : { where }),
      };
    },
  );
}

/** Commander would silently use only the last filter, which matches more than the user expects. */
function parseSingleFilter(text: string, previous: string | undefined): string {
  if (previous !== undefined) throw new InvalidArgumentError('Put all conditions into one --where.');
  return text;
}

const MAX_KEEP_NEWEST = 999_999_999;

function parseKeepNewest(text: string, previous: number | undefined): number {
  if (previous !== undefined) throw new InvalidArgumentError('Specify --keep-newest only once.');
  return createIntegerParser(0, MAX_KEEP_NEWEST)(text);
}

function parseDeletionFilterOptions(options: RawTransferOptions): DeletionFilterArguments | null {
  const { where, keepNewest, includeInUse, subtrees } = options;
  if (where === undefined) {
    if (subtrees) throw new InvalidArgumentError('--subtrees requires --where. To delete one subtree, use --recursive');
    if (keepNewest === undefined && includeInUse === undefined) return null;
    throw new InvalidArgumentError('--keep-newest and --include-in-use require --where');
  }
  return {
    filter: where,
    keepNewest: keepNewest ?? 0,
    includeInUse: includeInUse === true,
    archive: parseArchiveOption(options).archive ?? null,
    ...(subtrees && { subtrees }),
  };
}
