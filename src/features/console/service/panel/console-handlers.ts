/**
 * Handles the `console.*` API calls. Each console has its own ZooKeeper session. That session is closed when the
 * console's window or the console's connection closes.
 */

import { findMatchingNodes } from '#features/search/service/find-nodes.ts';
import { createTransferJob } from '#core/transfer/job.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { CommandParams, CommandResult } from '#app/shared/contract/contract.ts';
import { UsageError } from '#core/model/errors.ts';
import { createCancelSource, type CancelSource } from '#core/tasks/cancel.ts';
import type { ConnectionsService } from '#app/connections/service/connections-service.ts';
import type { CallingRenderer, CommandHandlersFor, ServiceEventEmitFn } from '#app/shared/service/context.ts';
import type { UndoJournal } from '#app/history/service/journal.ts';
import * as undoEngine from '#app/history/service/undo-engine.ts';
import { toAuthInfo, type AuthCredentials } from '#app/connections/service/profiles/credentials.ts';
import { consoleErrorMessages } from '../../core/messages.ts';
import { loadFormatsAndRunner } from '#app/values/service/load-formats.ts';
import { ConsoleShell } from '../shell.ts';
import { ConsolePanelOutput } from './panel-output.ts';
import type { UserNotificationService } from '#app/shared/service/shell/notices.ts';
import { openConsolePanelSession, type ConsolePanelDeps } from './panel-session.ts';
import type { ConsoleEnvironment } from '../ports.ts';
import type { KnownFiles } from '#app/history/service/known-files.ts';
import type { ChangeWriter } from '#app/writes/service/change-writer.ts';

interface ConsoleServiceDeps extends ConsolePanelDeps {
  readonly notices: UserNotificationService;
  readonly connections: ConnectionsService;
  readonly journal: UndoJournal;
  readonly knownFiles: KnownFiles;
  readonly writer: ChangeWriter;
  readonly consoleMachine: ConsoleEnvironment;
  readonly emit: ServiceEventEmitFn;
}

interface ConsolePanelState {
  readonly connectionId: string;
  readonly shell: ConsoleShell;
  readonly output: ConsolePanelOutput;
  readonly historyRead: Promise<void>;
  running: CancelSource | null;
  /** The connection's credentials that have already been added to the console's session. */
  credentials: readonly AuthCredentials[];
}

export class ConsoleService {
  readonly #deps: ConsoleServiceDeps;
  readonly #panels = new Map<string, ConsolePanelState>();
  readonly #closing = new Set<Promise<void>>();

  constructor(deps: ConsoleServiceDeps) {
    this.#deps = deps;
    deps.connections.onClosed((connectionId) => {
      for (const [consoleId, panel] of this.#panels)
        if (panel.connectionId === connectionId) this.#closePanel(consoleId);
    });
  }

  readonly handlers: CommandHandlersFor<'console.run' | 'console.answer' | 'console.complete' | 'console.history'> = {
    'console.run': (params, { signal, caller }) => this.#run(this.#getOrCreatePanel(params, caller), params, signal),
    'console.answer': ({ consoleId, answer }) => {
      this.#panels.get(consoleId)?.output.answer(answer);
      return null;
    },
    'console.complete': (params, { signal, caller }) =>
      this.#getOrCreatePanel(params, caller).shell.complete(params.text, signal),
    'console.history': async (params, { caller }) => {
      const { historyRead, shell } = this.#getOrCreatePanel(params, caller);
      await historyRead;
      return [...shell.state.history.lines];
    },
  };

  async close(): Promise<void> {
    for (const consoleId of this.#panels.keys()) this.#closePanel(consoleId);
    await Promise.all(this.#closing);
  }

  async #run(
    panel: ConsolePanelState,
    { text, context, language, templates = {} }: CommandParams<'console.run'>,
    signal: CancelSignal,
  ): Promise<CommandResult<'console.run'>> {
    const {
      shell,
      shell: { state },
      output,
    } = panel;
    if (panel.running !== null) throw new UsageError('DuplicateCall', consoleErrorMessages.busy());
    const running = createCancelSource(signal);
    panel.running = running;
    // Paths are relative to what the prompt shows. The UI misses the result of a command that it has cancelled.
    state.directory = context?.directory ?? state.directory;
    state.translation = { language, templates };
    output.translation = state.translation;
    try {
      await panel.historyRead;
      await this.#shareCredentials(panel, running.signal);
      await shell.run(text, running.signal);
      if (state.ended) await state.restart();
      return { directory: state.directory, quoting: state.quoting };
    } finally {
      running.release();
      panel.running = null;
      output.flush();
    }
  }

  /** Copies credentials to the console's session if the user added them to the connection after the console opened. */
  async #shareCredentials(panel: ConsolePanelState, signal: CancelSignal): Promise<void> {
    const added = this.#deps.connections
      .get(panel.connectionId)
      .logins.added.filter((each) => !panel.credentials.includes(each));
    if (added.length === 0) return;
    // If the session cannot be opened, ignore the error here. The console command that runs next reports it.
    const session = await panel.shell.state.session(signal).catch(() => null);
    if (session?.client.state !== 'connected') return;
    panel.credentials = [...panel.credentials, ...added];
    for (const { scheme, auth } of added.map(toAuthInfo)) await session.client.addAuth(scheme, auth, { signal });
  }

  #getOrCreatePanel(
    { consoleId, connectionId, context }: Omit<CommandParams<'console.complete'>, 'text'>,
    caller: CallingRenderer,
  ): ConsolePanelState {
    const { ports, connections, journal, writer, emit } = this.#deps;
    const connection = connections.get(connectionId);
    const existing = this.#panels.get(consoleId);
    if (existing?.connectionId === connectionId) return existing;

    this.#closePanel(consoleId);
    const {
      app: { version },
      clock,
      hash,
      transfer: { tools, files },
    } = ports;
    const machine = this.#deps.consoleMachine;
    const output = new ConsolePanelOutput(consoleId, clock, emit);

    const shell = new ConsoleShell(
      {
        version,
        clock,
        hash,
        tools,
        journal,
        writer,
        machine,
        loadUndoEngine: () => Promise.resolve(undoEngine),
        loadJobFactory: () => Promise.resolve(createTransferJob),
        loadSearch: () => Promise.resolve(findMatchingNodes),
        loadExports: () => Promise.resolve(files),
        recordExport: (file, target) => this.#deps.knownFiles.recordExport(file, target),
        loadCustomFormats: () => loadFormatsAndRunner(ports),
        open: (hosts) => openConsolePanelSession(this.#deps, connection, hosts),
      },
      output,
    );

    Object.assign(shell.state, context);

    shell.state.history.chroot = connection.client.chroot;
    const historyRead = shell.state.history.open(machine.histories, connection.profile.id).then((notice) => {
      if (notice !== null) this.#deps.notices.add('warning', 'StoredDocumentNewer', notice);
    });
    const panel = { connectionId, shell, output, historyRead, running: null, credentials: connection.logins.added };
    this.#panels.set(consoleId, panel);
    caller.onGone(() => this.#closePanel(consoleId));
    return panel;
  }

  #closePanel(consoleId: string): void {
    const panel = this.#panels.get(consoleId);
    if (panel === undefined) return;
    this.#panels.delete(consoleId);
    panel.running?.cancel();
    panel.output.stop();
    const closing: Promise<void> = panel.shell.state.close().finally(() => this.#closing.delete(closing));
    this.#closing.add(closing);
  }
}
