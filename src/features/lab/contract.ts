/** The lab's stage: a local ensemble behind a proxy, with the events of its servers. All that is done to it is a script. */

import * as v from 'valibot';
import type { LabEvent } from '../../core/model/server-events.ts';
import { command } from '../../app/contract/define.ts';
import type { FailureTable } from '../../app/contract/failures.ts';
import { LabServer } from '../local-ensemble/contract.ts';

export const StageServer = v.object({
  ...v.pick(LabServer, ['id', 'observer', 'state', 'clientPort', 'zxid']).entries,
  role: v.picklist(['leader', 'follower', 'observer', 'looking']),
  epoch: v.nullable(v.number()),
  /** Those connected to it, in hex. */
  sessions: v.array(v.string()),
});
export type StageServer = v.InferOutput<typeof StageServer>;

/** A line with a fault; its ends are numbers of servers, or names of clients. */
export const StageLine = v.object({
  a: v.string(),
  b: v.string(),
  cut: v.boolean(),
  delayMs: v.number(),
  lossPercent: v.number(),
});
export type StageLine = v.InferOutput<typeof StageLine>;

export const StageState = v.object({
  /** Tells one opening from the next. */
  openedAt: v.number(),
  servers: v.array(StageServer),
  lines: v.array(StageLine),
  /** The lab's own. `server`: where it is connected. `waits`: for an answer. */
  clients: v.array(v.object({ name: v.string(), server: v.nullable(v.number()), waits: v.boolean() })),
  /** The names of their sessions, also of those that are over. */
  sessions: v.record(v.string(), v.string()),
  /** What scripts have called servers. */
  names: v.record(v.string(), v.number()),
  /** The line of a script that is being run. */
  doing: v.nullable(v.string()),
  /** Which step of that script it is, from 1. */
  step: v.optional(v.object({ n: v.number(), all: v.number() })),
});
export type StageState = v.InferOutput<typeof StageState>;

const Event = v.custom<LabEvent>((event) => typeof event === 'object' && event !== null && 'kind' in event);
const labId = v.string();

export const stageCommands = {
  /** Starts the servers again, behind the proxy. */
  'lab.open': command('admin', v.object({ labId }), v.null()),
  /** Starts them again as they were. */
  'lab.close': command('admin', v.object({ labId }), v.null()),
  /** How it stands, and the events after one. null: it is not open. */
  'lab.read': command(
    'read',
    v.object({ labId, after: v.number() }),
    v.nullable(v.object({ state: StageState, events: v.array(Event) })),
  ),
  /** Runs a script to its end, or to the line that fails. It cannot start programs. */
  'lab.run': command('admin', v.object({ labId, script: v.string() }), v.null()),
  /** Undoes all faults and removes what a walkthrough left. @param walkthrough another one begins */
  'lab.reset': command('admin', v.object({ labId, walkthrough: v.boolean() }), v.null()),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof stageCommands> {}
}

export const labFailures = {
  BadLabScript: { layer: 'request', hint: null },
} as const satisfies FailureTable;

declare module '../../core/model/failure-codes.ts' {
  interface FeatureFailures {
    lab: typeof labFailures;
  }
}
