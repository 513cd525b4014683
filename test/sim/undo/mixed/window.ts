/** Runs the window's backend on a data folder, and makes the calls of its views. */

import { composeApp, type ComposedApp } from '#app/backend/node/compose.ts';
import { getUndoId, hasSkippedEntries, isStrictUndo, type HistoryOperation } from '#app/history/contract/history.ts';
import { groupChanges, isOnConnection, listPendingSides, type HistoryChange } from '#app/history/core/changes.ts';
import type { TransferJob } from '#app/jobs/contract/jobs.ts';
import type { CommandName, CommandParams, CommandResult, EventPayload } from '#app/shared/contract/contract.ts';
import { silentLogger } from '#core/base/logger.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import { BACKEND_FEATURES } from '#hosts/features.ts';
import { createMemorySecretStore } from '#platform/secrets/memory-secrets.ts';
import { createProfileDraft } from '../../../unit/app/shared/service/service-harness.ts';
import { CallFailed } from '../world.ts';
import { APP_FILES } from './command.ts';

export interface Outcome {
  /** Whether the route has reported a complete success. */
  readonly succeeded: boolean;
  readonly output: string;
  /** Whether a job has stopped early, and offers to be resumed. */
  readonly canResume?: boolean;
  readonly exitCode?: number;
}

export class BackendWindow {
  readonly #app: ComposedApp;
  readonly #dispatcher: ReturnType<ComposedApp['createDispatcher']>;
  readonly #connectionIds = new Map<string, string>();
  #calls = 0;

  private constructor(app: ComposedApp) {
    this.#app = app;
    this.#dispatcher = app.createDispatcher();
  }

  /** Opens the saved connection of each address, and saves one where there is none. */
  static async open(dataDirectory: string, addresses: readonly string[]): Promise<BackendWindow> {
    const features = { console: BACKEND_FEATURES['console']! };
    const options = { features, files: APP_FILES, secrets: createMemorySecretStore(), logger: silentLogger };
    const window = new BackendWindow(await composeApp({ ...options, host: 'web', dataDirectory }));

    const saved = await window.call('profiles.list', {});
    for (const connectString of addresses) {
      const profile =
        saved.find((each) => each.connectString === connectString) ??
        (await window.call('profiles.save', createProfileDraft({ name: connectString, connectString })));
      const { connectionId } = await window.call('connections.open', { profileId: profile.id });
      await window.call('node.stat', { connectionId, path: '/' });
      window.#connectionIds.set(connectString, connectionId);
    }
    return window;
  }

  getConnectionId(address: string): string {
    return this.#connectionIds.get(address)!;
  }

  /** @throws CallFailed */
  async call<N extends CommandName>(
    name: N,
    params: CommandParams<N>,
    signal?: AbortSignal,
  ): Promise<CommandResult<N>> {
    const callId = `call-${++this.#calls}`;
    signal?.addEventListener('abort', () => this.#dispatcher.cancel(callId));
    const outcome = await this.#dispatcher.call(callId, name, params);
    if (!outcome.ok) throw new CallFailed(outcome.failure);
    return outcome.value as CommandResult<N>;
  }

  /** Starts or resumes a job with `start`, which returns its ID, and waits for its end. */
  async runJob(start: () => Promise<{ readonly jobId: string }>, signal?: AbortSignal): Promise<Outcome> {
    const ended = new Map<string, TransferJob>();
    let wake = (): void => undefined;
    const stopListening = this.#dispatcher.onEvent((name, payload) => {
      const job = payload as TransferJob;
      if (name !== 'jobs.changed') return;
      if (job.endedAtMs === null) ended.delete(job.jobId);
      else ended.set(job.jobId, job);
      wake();
    });

    try {
      const { jobId } = await start();
      const cancel = (): void => void this.call('jobs.control', { jobId, action: 'cancel' });
      if (signal?.aborted) cancel();
      signal?.addEventListener('abort', cancel);
      while (!ended.has(jobId)) await new Promise<void>((resolve) => (wake = resolve));

      const { state, counts, failure, resumable } = ended.get(jobId)!;
      const { items } = await this.call('jobs.items', { jobId, actions: ['leave', 'fail'], from: 0, count: 100 });
      const lines = [state, failure?.message ?? '', ...items.map(({ path, reason }) => `${path}: ${reason}`)];
      const succeeded = state === 'done' && counts.leave + counts.fail === 0;
      return { succeeded, output: lines.join('\n'), canResume: resumable };
    } finally {
      stopListening();
    }
  }

  /** Runs a command in the console, and answers each question with yes. */
  async runConsole(connectionId: string, text: string, signal?: AbortSignal): Promise<Outcome> {
    const consoleRef = { consoleId: connectionId, connectionId };
    const lines: EventPayload<'console.output'>['lines'] = [];
    const stopListening = this.#dispatcher.onEvent((name, payload) => {
      if (name !== 'console.output') return;
      const output = payload as EventPayload<'console.output'>;
      lines.push(...output.lines);
      if (output.question !== null) void this.call('console.answer', { ...consoleRef, answer: 'y' });
    });

    await this.call('console.run', { ...consoleRef, text, language: 'en' }, signal).finally(stopListening);
    return {
      succeeded: signal?.aborted !== true && lines.every(({ kind }) => kind !== 'error'),
      output: lines.map(({ parts }) => parts.map((part) => part.text).join('')).join('\n'),
    };
  }

  /** Returns the changes that Activity lists, newest first, by their undo IDs. */
  async listChanges(): Promise<Map<string, HistoryChange>> {
    await this.call('history.poll', {});
    const query = { profileId: null, path: null, below: true, from: 0, count: 500 };
    const changes = groupChanges((await this.call('history.list', query)).operations);
    return new Map([...changes.values()].map((sides) => [getUndoId(sides[0]), sides]));
  }

  /** Returns the paths that Activity lists as changed. */
  async listChangedPaths(change: HistoryChange): Promise<Set<string>> {
    const paths = new Set<string>();
    for (const { operationId } of change) {
      const { entries } = await this.call('history.entries', { operationId, from: 0, count: 500 });
      for (const { path } of entries) paths.add(path);
    }
    return paths;
  }

  /** Returns the old values that Activity shows for a change. */
  async listSavedValues(id: string): Promise<string[]> {
    const values: string[] = [];
    for (const { operationId } of (await this.listChanges()).get(id)!) {
      const { entries } = await this.call('history.entries', { operationId, from: 0, count: 500 });
      for (const { index } of entries) {
        const { data } = await this.call('history.value', { operationId, index });
        if (data !== null) values.push(decodeUtf8(data));
      }
    }
    return values;
  }

  /** Returns the address of the open connection through which an operation is undone. */
  async findAddress(operation: HistoryOperation): Promise<string> {
    const connections = await this.call('connections.list', {});
    const { connectionId } = connections.find((connection) => isOnConnection(operation, connection))!;
    return [...this.#connectionIds].find(([, id]) => id === connectionId)![0];
  }

  /** Previews the undo of a change, and confirms it. */
  async undo(change: HistoryChange, conflicts: 'leave' | 'overwrite', signal?: AbortSignal): Promise<Outcome> {
    const pending = listPendingSides(change);
    const sides = [];
    for (const operation of pending.length > 0 ? pending : [change[0]]) {
      const connectionId = this.getConnectionId(await this.findAddress(operation));
      sides.push({ connectionId, operationId: operation.operationId });
    }

    const request = { ...sides[0]!, laterSides: sides.slice(1), indexes: null, conflicts };
    const preview = await this.call('history.previewUndo', request);
    const confirmed = { ...request, allowsPartial: hasSkippedEntries(preview), isStrict: isStrictUndo(preview) };
    return this.runJob(() => this.call('history.undo', confirmed), signal);
  }

  async close(): Promise<void> {
    this.#dispatcher.close();
    await this.#app.close();
  }
}
