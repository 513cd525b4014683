/** Describes the sequence counters of a transfer on the command line. */

import { formatCount } from '#core/base/units.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatWarningPaths } from '#core/model/job-warnings.ts';
import { splitLowerCounters, type CounterDifferenceGroup, type CounterSummary } from '#core/model/sequence-counters.ts';
import { MAX_DEFAULT_COUNTER_STEPS } from '#core/transfer/counters/counter-usage.ts';
import type { TransferCommand, TransferOperationAndOperands } from './parsed-command.ts';

const LOST_MODES = 'container and TTL znodes become persistent, unless you use --data-dir';

function formatExamples({ count, examples }: CounterDifferenceGroup, [first, second]: readonly string[]): string {
  const listed = examples.map(
    ({ path, source, target }) => `${escapeForDisplay(path)} (${first} ${source}, ${second} ${target})`,
  );
  return [...listed, ...(count > examples.length ? ['…'] : [])].join(', ');
}

/** Returns the lines about counters in the summary: the differences of a diff, or the cost of `--keep-counters`. */
export function formatCounterSummary(
  task: TransferOperationAndOperands,
  counters: CounterSummary | undefined,
  dryRun: boolean,
): string[] {
  if (counters === undefined) return [];
  const { behind, ahead, unknown, advanced, steps, versions = 0 } = counters;
  if (task.verb !== 'diff') {
    const cost = `${formatCount(2 * steps)} create and delete operations`;
    const verb = dryRun ? 'would advance' : 'advanced';
    return [
      ...(advanced === 0 ? [] : [`${verb} the sequence counter of ${formatNodeCount(advanced)} with ${cost}`]),
      ...(versions === 0
        ? []
        : [`${verb} the version of ${formatNodeCount(versions)}, which an application depends on`]),
    ];
  }
  const all = { count: behind.count + ahead.count, examples: [...behind.examples, ...ahead.examples] };
  const shown = task.counters === true ? all : counters.possiblyUsed;
  const hint = task.counters === true ? '' : '. Use --counters to count this as a difference';
  return [
    ...(!shown?.count
      ? []
      : [
          `the sequence counter of ${formatNodeCount(shown.count)} differs: ${formatExamples(shown, ['A', 'B'])}${hint}`,
        ]),
    ...(unknown === 0
      ? []
      : [`cannot compare the sequence counter of ${formatNodeCount(unknown)}, because one side does not report it`]),
  ];
}

/** Returns the one line about what a move does not keep, or null if it keeps everything. */
export function formatMoveCaveats(command: TransferCommand, counters: CounterSummary | undefined): string | null {
  const warnings = listCounterWarnings(command, counters);
  const modes = command.settings.dataDir === null ? LOST_MODES : null;
  if (warnings.length === 0) return modes;

  const sentences = warnings.map((text, at) => (at === 0 ? text : `T${text.slice(1)}`));
  return `warning: ${[...sentences, ...(modes === null ? [] : [`Also, ${modes}.`])].join(' ')}`;
}

function adviseOnLowerCounters({ task }: TransferCommand): string {
  const keepCounters = 'policy' in task ? task.keepCounters : undefined;
  const limit = `only on the znodes that it creates, within ${formatCount(MAX_DEFAULT_COUNTER_STEPS)} steps, and where ACLs and quotas allow it`;
  if (keepCounters === true) return 'The counters of empty containers and of failed znodes are not advanced.';
  return task.verb === 'move' && keepCounters === undefined
    ? `Without --keep-counters, a move keeps counters ${limit}.`
    : 'Use --keep-counters to copy the counters.';
}

function describeCollisions({ count, examples }: CounterDifferenceGroup): string {
  const paths = formatWarningPaths({ count, paths: examples.map(({ path }) => path) });
  return `the next numbers below ${paths} belong to existing children, so sequential creates will fail with NodeExists.`;
}

/** Returns the warnings about the counters that a copy, a move or an import leaves different. */
export function listCounterWarnings(command: TransferCommand, counters: CounterSummary | undefined): string[] {
  if (!('policy' in command.task)) return [];
  return describeCounterProblems(counters, adviseOnLowerCounters(command));
}

/** @param advice It follows the warning about lower counters. */
export function describeCounterProblems(counters: CounterSummary | undefined, advice: string): string[] {
  if (counters === undefined) return [];
  const { ahead, unknown, colliding } = counters;
  const { lost } = splitLowerCounters(counters);
  const describe = (group: CounterDifferenceGroup, relation: string): string =>
    `the sequence counter of ${formatNodeCount(group.count)} is ${relation} in the target than in the source: ${formatExamples(group, ['source', 'target'])}.`;
  const risk = counters.usage === 'clickhouse' ? ', which can make ClickHouse lose data' : '';
  return [
    lost.count > 0 &&
      `${describe(lost, 'lower')} This matters only if an application creates sequential znodes there. Their numbers would repeat${risk}. ${advice}`,
    colliding !== undefined && describeCollisions(colliding),
    ahead.count > 0 &&
      `${describe(ahead, 'higher')} A counter cannot be lowered, so new sequential znodes will skip numbers.`,
    unknown > 0 &&
      `the sequence counter of ${formatNodeCount(unknown)} may differ from the source. It cannot be read on ClickHouse Keeper, or without permission to read the znode.`,
  ].filter((text) => text !== false);
}
