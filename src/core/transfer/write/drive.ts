/** Executes the write plan of a job and reports the results. */

import { listLogins } from '../../model/acl-rights.ts';
import { statIfShown } from '../../client/presence.ts';
import type { LiveSide } from '../api.ts';
import type { Checkpoint } from '../job-log.ts';
import { ahead, isOwnCancel, type JobRun } from '../run.ts';
import type { SourceEntry } from '../source.ts';
import { leftHead, NodeReader, type Head } from '../walk/node-reader.ts';
import type { Pair } from '../walk/pairs.ts';
import { AncestorAcls } from './ancestor-acls.ts';
import { CreateGroups } from './create-groups.ts';
import { CreatedJournal } from './created-journal.ts';
import { createHooks } from './hooks.ts';
import { Pipeline } from './pipeline.ts';
import type { Step } from './plan.ts';
import { Planner, type LookAt, type Missing } from './planner.ts';
import type { Strategy } from './strategy.ts';
import { TemporaryAcls } from './temporary-acls.ts';

export interface DriveOptions {
  readonly target: LiveSide;
  readonly strategy: Strategy;
  /** Whether znodes are created with the source's ACLs. */
  readonly acls: boolean;
  /** The checkpoint to resume from, or null for a new job. */
  readonly from: Checkpoint | null;
}

/**
 * Plans and executes the writes for a stream of znode pairs. A dry run stops at the same znode and with the same error
 * as the real job would.
 *
 * @returns The znodes that would not reach the target, as found by a dry run.
 * @throws UsageError Exists (for the policy `stop`), Unreachable or FileFailed; AuthFailedError; or CancelledError.
 */
export async function drive(
  run: JobRun,
  pairs: AsyncIterable<readonly Pair[]>,
  options: DriveOptions,
): Promise<Missing> {
  const { target, strategy, acls, from } = options;
  const endpoint = run.endpoint(target);
  // Only jobs that create znodes or carry ACLs need to know who the session is.
  const session = strategy.childrenFirst ? { own: [], reported: null } : await endpoint.readIdentities();
  const planner = new Planner(
    {
      root: target.path,
      client: await endpoint.client(),
      strategy,
      acls,
      session,
      openAcl: !run.options.acl && run.options.openAcl === true,
      ancestors: new AncestorAcls(new NodeReader(endpoint, true), listLogins(session)),
      requestBytesMax: endpoint.requestBytesMax,
      dryRun: run.options.dryRun,
      before: run.deps.before,
      tools: run.deps.tools,
      log: run.log,
      look: lookAt(run, target, strategy),
    },
    from?.postponed ?? [],
    from?.at ?? null,
  );
  const created = run.deps.before === null ? null : new CreatedJournal(run.deps.before);
  const temporary = new TemporaryAcls();
  if (from !== null) temporary.restore(target.path, from.at, from.postponed);
  const hooks = createHooks({ run, root: target.path, planner, created, temporary });
  const pipeline = new Pipeline(endpoint, hooks, new CreateGroups(endpoint));
  try {
    for await (const steps of ahead(planner.steps(pairs))) {
      await pushAll(run, pipeline, steps);
      created?.throwFailure();
    }
    await pipeline.drain();
  } catch (error) {
    // A cancelled job finishes the writes that are in flight. If that fails too, `abandon` records them.
    if (isOwnCancel(error, run.control)) await pipeline.drain().catch(() => undefined);
    await pipeline.settle();
    pipeline.abandon();
    throw error;
  } finally {
    await temporary.finalize(endpoint);
    for (const path of temporary.paths) run.report.warn('temporaryAcl', path);
    await created?.flush();
  }
  await run.log.flush();
  if (planner.stopped !== null) throw planner.stopped;
  return planner.missing;
}

async function pushAll(run: JobRun, pipeline: Pipeline, steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    if (step.kind !== 'mark' && !run.stepAtOnce()) await run.step();
    // Avoid `await` where possible, so that requests from the same tick share one socket write.
    if (!pipeline.offer(step)) await pipeline.push(step);
  }
}

/** Returns a function that reads the current state of one target znode. */
function lookAt(run: JobRun, target: LiveSide, strategy: Strategy): LookAt {
  const reader = new NodeReader(run.endpoint(target), strategy.acl);
  return async (path, relative, withData) => {
    const head = await reader.head(path);
    const left = (message: string | null, known: Head | null): SourceEntry => ({
      path: relative,
      left: 'unreadable',
      kind: 'persistent',
      message,
      ...leftHead(known),
    });
    if (head.absent === 'vanished') return null;
    if (head.absent !== null) {
      // The stat can still show whether a write that locked this session out was applied.
      const shown = await run.endpoint(target).read('read', (client) => statIfShown(client, path));
      if (shown === null) return null;
      return left(head.message, shown === undefined ? null : { absent: null, stat: shown, acl: null, masked: false });
    }
    const { stat, acl, masked } = head;
    const kind = stat.ephemeralOwner === 0n ? 'persistent' : 'ephemeral';
    const record = {
      path: relative,
      kind,
      ttlMs: null,
      data: null,
      acl,
      aclMasked: masked,
      stat,
      changed: false,
    } as const;
    if (!strategy.data || !withData) return record;
    const data = await reader.data(path);
    if (data.absent !== null) return data.absent === 'vanished' ? null : left(data.message, head);
    return { ...record, data: data.data, stat: data.stat };
  };
}
