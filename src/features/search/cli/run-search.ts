/** `find` or `du`, to its end. Must hold: standard output has nothing but results; a reader that leaves ends the walk. */

import { onCancel } from '../../../core/base/signal.ts';
import { isThere } from '../../../core/client/presence.ts';
import { noCounts, type WalkCounts } from '../../../app/contract/scan.ts';
import type { Filter } from '../../../core/filter/filter.ts';
import { rootOf } from '../../../core/filter/matcher.ts';
import { widerFilter } from '../../../core/filter/offers.ts';
import { CancelledError, isAnswer, UsageError, ZooError } from '../../../core/model/errors.ts';
import { harmless, oneLine, visible } from '../../../core/model/visible-text.ts';
import { zoneMinutes } from '../../../platform/runtime/local-time.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import { nodeRandom } from '../../../platform/runtime/node-random.ts';
import { installNodeText } from '../../../platform/runtime/node-text.ts';
import { fileExportInput } from '../../../platform/transfer/export-input.ts';
import { nodeTransferTools } from '../../../platform/transfer/tools.ts';
import { findNodes } from '../service/find-nodes.ts';
import { fileGround, liveGround, type Ground, type Walking } from '../../../app/service/scan/ground.ts';
import { sessionsOfMachines } from '../service/machines.ts';
import { measureSpace } from '../service/measure-space.ts';
import { sampleSpace } from '../service/sample-space.ts';
import { treeGround } from '../../data-dir/service/tree-ground.ts';
import type { Asking } from '../../../app/service/server-queries/asking.ts';
import { Control } from '../../../core/transfer/control.ts';
import { JUTE_MAX_BUFFER_DEFAULT } from '../../../core/wire/framing.ts';
import { EXIT_USAGE, signalExitCode } from '../../../app/node/exit-codes.ts';
import { endpointOf } from '../../../app/cli/endpoint-of.ts';
import { noSessionText, type OpenParts } from '../../../app/cli/one-ensemble.ts';
import { countText, nodesText } from '../../../app/cli/text-format.ts';
import { openEnsembleOrFiles } from '../../data-dir/cli/ensemble-or-files.ts';
import type { SearchCommand } from './command.ts';
import { filterOf, hitLine, spaceLines, spaceNotes, unreadableNote } from './search-text.ts';

const EXIT_NOT_ALL = 1;
const PROGRESS_EVERY_MS = 5_000;
/** Fewer nodes are through before anybody has read what they cost. */
const COST_SAID_FROM = 10_000;

export interface SearchOptions extends OpenParts {
  readonly command: SearchCommand;
  readonly stdout: NodeJS.WritableStream;
  readonly signal: AbortSignal;
}

/** @returns the exit code */
export async function runSearch(options: SearchOptions): Promise<number> {
  const {
    command: { task, at, file, path, rate },
    stderr,
    signal,
  } = options;
  const filter = filterOf(path, task.verb === 'find' ? task.filters : []);
  if (typeof filter === 'string') {
    stderr(filter);
    return EXIT_USAGE;
  }
  installNodeText();
  const control = new Control(nodeClock, rate, () => undefined);
  onCancel(signal, () => control.cancel());
  try {
    if (file !== null)
      return await goThrough(
        await fileGround({ ...fileExportInput(file.name), edited: file.edited }, nodeTransferTools, control),
        null,
        filter,
        control,
        options,
      );
    const ensemble = await openEnsembleOrFiles(at, options);
    try {
      if (ensemble.past !== undefined)
        return await goThrough(treeGround(ensemble.past, nodeTransferTools), null, filter, control, options);
      if (!ensemble.stands) throw new UsageError('Unreachable', noSessionText(ensemble));
      const { client } = ensemble;
      if (client.chroot !== '' && !(await isThere(client, '/')))
        throw new UsageError('BadPath', `the chroot ${visible(client.chroot)} does not exist`);
      return await goThrough(
        await liveGround(endpointOf(ensemble, control.signal)),
        ensemble.asking,
        filter,
        control,
        options,
      );
    } finally {
      control.cancel();
      await ensemble.close();
    }
  } catch (error) {
    if (!(error instanceof ZooError)) throw error;
    if (signal.aborted) return signalExitCode('SIGINT');
    // Enough was found, or nobody reads on.
    if (error instanceof CancelledError) return 0;
    stderr(
      `zooscope: ${isAnswer(error, 'NoNode') ? `${visible(rootOf(filter))} does not exist` : oneLine(error.message)}\n`,
    );
    return EXIT_NOT_ALL;
  }
}

async function goThrough(
  ground: Ground,
  asking: Asking | null,
  filter: Filter,
  control: Control,
  { command, stdout, stderr }: SearchOptions,
): Promise<number> {
  const {
    task,
    at: { json },
    path,
    quiet,
  } = command;
  const counts = noCounts();
  const lines: string[] = [];
  const flush = (): Promise<void> =>
    new Promise((resolve) =>
      stdout.write(harmless(lines.splice(0).join('')), (error) => {
        if (error) control.cancel();
        resolve();
      }),
    );
  const tell =
    quiet || (task.verb === 'du' && task.sample) ? null : await progressOf(ground, rootOf(filter), counts, stderr);
  const walking: Walking = {
    ground,
    control,
    counts,
    async onStep() {
      tell?.();
      if (lines.length > 0) await flush();
    },
  };
  if (task.verb === 'find') {
    const around = {
      nowMs: nodeClock.wallMs(),
      zoneMinutes: zoneMinutes(),
      ...(await sessionsOfMachines(filter, asking, control.signal)),
    };
    await findNodes(walking, filter, around, (hit) => {
      if (counts.found <= task.limit) lines.push(hitLine(hit, json));
      if (counts.found >= task.limit) control.cancel();
    });
    const { unopened, ownerUnknown } = counts;
    if (ownerUnknown !== undefined)
      stderr(
        `skipped ${nodesText(ownerUnknown.count)} whose owner no server lists; the first is ${visible(ownerUnknown.path)}. Run zooscope who on it for the reason\n`,
      );
    if (unopened !== undefined)
      stderr(
        `not searched inside the packed values of ${nodesText(unopened.count)}, damaged or too large; the first is ${visible(unopened.path)}\n`,
      );
    const wider = widerFilter(filter);
    if (counts.found === 0 && !quiet)
      stderr(
        `nothing found in ${nodesText(counts.nodes)}${wider === null ? '' : `; to look within values: ${wider}`}\n`,
      );
  } else {
    const report = await (task.sample
      ? sampleSpace(walking, path, nodeRandom, task.depth)
      : measureSpace(walking, path, task.depth));
    lines.push(spaceLines(report, task, json));
    await flush();
    stderr(spaceNotes(report, task, ground.endpoint?.requestBytesMax ?? JUTE_MAX_BUFFER_DEFAULT));
  }
  stderr(unreadableNote(counts));
  return counts.unreadable > 0 ? EXIT_NOT_ALL : 0;
}

/** Says what it will cost. @returns what says, now and then, how far it is */
async function progressOf(
  { endpoint }: Ground,
  root: string,
  counts: WalkCounts,
  stderr: (text: string) => void,
): Promise<() => void> {
  const total = (await endpoint?.countAt(root)) ?? 0;
  if (total >= COST_SAID_FROM)
    stderr(`going through ${nodesText(total)} at ${visible(root)}, a small request each; --rate slows it down\n`);
  let toldMs = nodeClock.monotonicMs();
  return () => {
    if (nodeClock.monotonicMs() - toldMs < PROGRESS_EVERY_MS) return;
    toldMs = nodeClock.monotonicMs();
    stderr(`${nodesText(counts.nodes)}${counts.found > 0 ? `, ${countText(counts.found)} found` : ''}\n`);
  };
}
