/** Describes what a user does, and translates it into the calls, console lines and command lines of each route. */

import { isOtherTarget } from '#app/connections/contract/target.ts';
import type { TransferJobSpec } from '#app/jobs/contract/jobs.ts';
import { CallFailed } from '../world.ts';
import { runCommand } from './command.ts';
import type { BackendWindow, Outcome } from './window.ts';

export const ROUTES = ['window', 'console', 'sh', 'command'] as const;
export type Route = (typeof ROUTES)[number];

const EXIT_INTERRUPTED = 130;

type Policy = 'stop' | 'overwrite';

export type Edit =
  | { readonly verb: 'set' | 'create'; readonly path: string; readonly value: string }
  /** With `isJob`, the window and the command use a job instead of the Delete dialog or the deletion of one znode. */
  | { readonly verb: 'delete'; readonly path: string; readonly isJob: boolean }
  | { readonly verb: 'copy' | 'move'; readonly from: string; readonly path: string; readonly policy: Policy }
  | { readonly verb: 'import'; readonly folder: string; readonly path: string; readonly removesExtra: boolean };

export interface Undo {
  readonly verb: 'undo';
  readonly id: string;
  readonly overwrites: boolean;
}

export type Action = (Edit | Undo) & {
  readonly route: Route;
  /** Keeps a command from making a small copy in one transaction. */
  readonly isStepwise?: boolean;
};

export interface ActionContext {
  readonly window: BackendWindow;
  readonly getAddress: (path: string) => string;
  /** The window's job of each action that it has run. */
  readonly jobIds: Map<Action, string>;
  readonly resumes: boolean;
  /** Cancels the action, as Ctrl+C or the Cancel button does. */
  readonly signal: AbortSignal;
}

export const isInWindowProcess = (route: Route): boolean => route === 'window' || route === 'console';

export function isResumable(action: Action): boolean {
  if (action.route === 'console' || action.route === 'sh') return false;
  return action.verb === 'delete' ? action.isJob : ['copy', 'move', 'import'].includes(action.verb);
}

/** A console has one ensemble, and imports no folder. */
export function listRoutes(edit: Edit, getAddress: ActionContext['getAddress']): readonly Route[] {
  const spansEnsembles = 'from' in edit && getAddress(edit.from) !== getAddress(edit.path);
  const overwrites = 'policy' in edit && edit.policy === 'overwrite';
  return edit.verb === 'import' || spansEnsembles || overwrites ? ['window', 'command'] : ROUTES;
}

export async function listUndoRoutes(window: BackendWindow, id: string): Promise<readonly Route[]> {
  const sides = (await window.listChanges()).get(id)!;
  const { from, to } = sides[0].route?.ends ?? {};
  return sides.length > 1 || isOtherTarget(from?.target, to?.target) ? ['window', 'command'] : ROUTES;
}

export async function runAction(action: Action, context: ActionContext): Promise<Outcome> {
  try {
    if (action.route === 'window') return await runInWindow(action, context);
    if (action.route === 'command') return await runArguments(toArguments(action, context), context);
    return await runInConsole(action, context);
  } catch (error) {
    if (!(error instanceof CallFailed) || error.failure.kind === 'bug') throw error;
    return { succeeded: false, output: error.message };
  }
}

async function runArguments(argv: readonly string[], { signal }: ActionContext): Promise<Outcome> {
  const { code, out, err } = await runCommand(argv, signal);
  return {
    succeeded: code === 0,
    output: `${out}${err}exit code ${code}`,
    canResume: code === EXIT_INTERRUPTED,
    exitCode: code,
  };
}

function toArguments(action: Action, { getAddress, resumes }: ActionContext): string[] {
  if (action.verb === 'undo') return ['undo', action.id, ...(action.overwrites ? ['--overwrite', '--partial'] : [])];

  const target = [getAddress(action.path), action.path];
  const mode = resumes ? '--resume' : '--restart';
  switch (action.verb) {
    case 'set':
    case 'create':
      return [action.verb, ...target, action.value];
    case 'delete':
      return ['delete', ...target, ...(action.isJob ? ['--recursive', '--yes', mode] : [])];
    case 'import': {
      const mirror = action.removesExtra ? ['--remove-extra', '--yes'] : [];
      return ['import', action.folder, ...target, '--policy', 'overwrite', ...mirror, mode];
    }
    default: {
      const options = ['--policy', action.policy, mode, ...(action.isStepwise ? ['--keep-counters'] : [])];
      return [action.verb, getAddress(action.from), action.from, ...target, ...options];
    }
  }
}

async function runInConsole(action: Action, context: ActionContext): Promise<Outcome> {
  const { window, getAddress, signal } = context;
  const address =
    action.verb === 'undo'
      ? await window.findAddress((await window.listChanges()).get(action.id)![0])
      : getAddress(action.path);

  const line = toConsoleLine(action);
  if (action.route === 'sh') return runArguments(['sh', address, '--yes', '-c', line], context);
  return window.runConsole(window.getConnectionId(address), line, signal);
}

function toConsoleLine(action: Action): string {
  switch (action.verb) {
    case 'set':
    case 'create':
      return `${action.verb} ${action.path} ${action.value}`;
    case 'delete':
      return `${action.isJob ? 'deleteall' : 'delete'} ${action.path}`;
    case 'copy':
      return `cp -r ${action.from} ${action.path}`;
    case 'move':
      return `mv ${action.from} ${action.path}`;
    case 'undo':
      return `undo ${action.overwrites ? '--overwrite --partial ' : ''}${action.id}`;
    case 'import':
      throw new Error('a console imports no folder');
  }
}

async function runInWindow(action: Action, context: ActionContext): Promise<Outcome> {
  const { window, getAddress, signal } = context;
  if (action.verb === 'undo') {
    const sides = (await window.listChanges()).get(action.id)!;
    return window.undo(sides, action.overwrites ? 'overwrite' : 'leave', signal);
  }
  if (isResumable(action)) return window.runJob(() => startJob(action, context), signal);

  const znode = { connectionId: window.getConnectionId(getAddress(action.path)), path: action.path };
  if (!('value' in action)) {
    const { token } = await window.call('node.deletePreview', { ...znode, limit: 1_000, jobId: 'scan' });
    const { deleted, left, cancelled } = await window.call('node.delete', { ...znode, token, jobId: 'delete' }, signal);
    return { succeeded: left.length === 0 && !cancelled, output: `deleted ${deleted}` };
  }

  const data = new TextEncoder().encode(action.value);
  if (action.verb === 'create') {
    await window.call('node.create', { ...znode, data, kind: 'persistent', acl: null, ttlMs: null, parents: false });
    return { succeeded: true, output: 'created' };
  }
  const { stat } = await window.call('node.read', znode);
  const { kind } = await window.call('node.write', { ...znode, data, version: stat.version });
  return { succeeded: kind === 'written', output: kind };
}

async function startJob(action: Action & Edit, context: ActionContext): Promise<{ readonly jobId: string }> {
  const { window, jobIds, resumes } = context;
  const earlierId = jobIds.get(action);
  if (resumes && earlierId !== undefined) {
    await window.call('jobs.control', { jobId: earlierId, action: 'resume' });
    return { jobId: earlierId };
  }

  const work = toWork(action, context);
  const { connectionId } = work;
  const job = await window.call('jobs.write', { connectionId, work, previewId: null, nodesPerSecondMax: null });
  jobIds.set(action, job.jobId);
  return job;
}

function toWork(edit: Edit, { window, getAddress }: ActionContext): Exclude<TransferJobSpec, { kind: 'compare' }> {
  const locate = (path: string) => ({ connectionId: window.getConnectionId(getAddress(path)), path });
  const target = { ...locate(edit.path), ephemerals: false, acl: true };
  if (edit.verb === 'import') {
    const from = { kind: 'file', file: edit.folder, below: '' } as const;
    return { kind: 'write', from, ...target, policy: 'overwrite', removeExtra: edit.removesExtra, only: null };
  }
  if (!('from' in edit)) return { kind: 'delete', ...target };

  const transfer = { from: { kind: 'live', ...locate(edit.from) }, ...target, policy: edit.policy } as const;
  return edit.verb === 'move'
    ? { kind: 'move', ...transfer }
    : { kind: 'write', ...transfer, removeExtra: false, only: null };
}
