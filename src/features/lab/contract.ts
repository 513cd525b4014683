/**
 * Defines the calls of a lab session, which runs a local ensemble behind a fault-injecting proxy and records its
 * servers' events. Every action is expressed as a script.
 */

import * as v from 'valibot';
import type { LabEvent } from '../../core/model/server-events.ts';
import { defineCommand } from '../../app/shared/contract/define.ts';
import type { FailureAdviceByCode } from '../../app/shared/contract/failures.ts';
import { LocalServerStatus } from '../local-ensemble/contract.ts';

export const LabServerState = v.object({
  ...v.pick(LocalServerStatus, ['id', 'observer', 'state', 'clientPort', 'zxid']).entries,
  role: v.picklist(['leader', 'follower', 'observer', 'looking']),
  epoch: v.nullable(v.number()),
  /** The hexadecimal IDs of the sessions that are connected to this server. */
  sessions: v.array(v.string()),
});
export type LabServerState = v.InferOutput<typeof LabServerState>;

/** A fault on the network link between `a` and `b`, each of which is a server ID or a client name. */
export const LabLinkFault = v.object({
  a: v.string(),
  b: v.string(),
  cut: v.boolean(),
  delayMs: v.number(),
  lossPercent: v.number(),
});
export type LabLinkFault = v.InferOutput<typeof LabLinkFault>;

export const LabSessionState = v.object({
  /** The time at which the lab session was opened. It distinguishes one lab session from the next. */
  openedAt: v.number(),
  servers: v.array(LabServerState),
  lines: v.array(LabLinkFault),
  /**
   * The clients that the Lab runs. `server` is the server to which a client is connected, and `waits` is true while it
   * awaits a reply.
   */
  clients: v.array(v.object({ name: v.string(), server: v.nullable(v.number()), waits: v.boolean() })),
  /** Maps session IDs to client names, including sessions that have ended. */
  sessions: v.record(v.string(), v.string()),
  /** Maps the server aliases that scripts have defined to server IDs. */
  names: v.record(v.string(), v.number()),
  /** The script line that is currently running. */
  currentLine: v.nullable(v.string()),
  /** The one-based number of the running step, and the total number of steps in the script. */
  step: v.optional(v.object({ n: v.number(), all: v.number() })),
});
export type LabSessionState = v.InferOutput<typeof LabSessionState>;

const LabEventSchema = v.custom<LabEvent>((event) => typeof event === 'object' && event !== null && 'kind' in event);
const ensembleId = v.string();

export const labCommands = {
  /** Opens a lab session by restarting the ensemble's servers behind the fault-injecting proxy. */
  'lab.open': defineCommand('admin', v.object({ ensembleId }), v.null()),
  /** Closes the lab session by restarting the servers with their original configuration, without the proxy. */
  'lab.close': defineCommand('admin', v.object({ ensembleId }), v.null()),
  /**
   * Returns the current state of the lab session, and the events with a number greater than `after`. Returns null if no
   * lab session is open.
   */
  'lab.read': defineCommand(
    'read',
    v.object({ ensembleId, after: v.number() }),
    v.nullable(v.object({ state: LabSessionState, events: v.array(LabEventSchema) })),
  ),
  /** Runs a script until it ends or a line fails. Scripts run through this call cannot start external programs. */
  'lab.run': defineCommand('admin', v.object({ ensembleId, script: v.string() }), v.null()),
  /**
   * Clears all faults and removes what a walkthrough created. Set `walkthrough` if a new walkthrough is about to begin.
   */
  'lab.reset': defineCommand('admin', v.object({ ensembleId, walkthrough: v.boolean() }), v.null()),
};

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof labCommands> {}
}

export const labFailures = {
  BadLabScript: { layer: 'request', hint: null },
} as const satisfies FailureAdviceByCode;

declare module '../../core/model/failure-codes.ts' {
  interface FeatureFailures {
    lab: typeof labFailures;
  }
}
