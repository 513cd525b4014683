/** The handlers of `console.*`. A console's session is closed when its window or its connection closes. */

import type { CancelSignal } from '../../../../core/base/signal.ts';
import type { Params, Result } from '../../../../app/contract/contract.ts';
import { UsageError } from '../../../../core/model/errors.ts';
import { createCancel, type CancelSource } from '../../../../core/tasks/cancel.ts';
import type { ConnectionsService } from '../../../../app/service/connections/connections-service.ts';
import type { Caller, HandlersOf, Tell } from '../../../../app/service/context.ts';
import type { Journal } from '../../../../app/service/history/journal.ts';
import { authInfoOf, type Credentials } from '../../../../app/service/profiles/credentials.ts';
import { Shell } from '../shell.ts';
import { PanelOutput } from './panel-output.ts';
import { openPanelSession, type PanelParts } from './panel-session.ts';
import type { ConsoleMachine } from '../ports.ts';

interface ConsolesParts extends PanelParts {
  readonly connections: ConnectionsService;
  readonly journal: Journal;
  readonly consoleMachine: ConsoleMachine;
  readonly tell: Tell;
}

interface Panel {
  readonly connectionId: string;
  readonly shell: Shell;
  readonly output: PanelOutput;
  readonly historyRead: Promise<void>;
  running: CancelSource | null;
  /** The connection's credentials that have already been added to the console's session. */
  credentials: readonly Credentials[];
}

export class Consoles {
  readonly #parts: ConsolesParts;
  readonly #panels = new Map<string, Panel>();
  readonly #closing = new Set<Promise<void>>();

  constructor(parts: ConsolesParts) {
    this.#parts = parts;
    parts.connections.onClosed((connectionId) => {
      for (const [consoleId, panel] of this.#panels) if (panel.connectionId === connectionId) this.#end(consoleId);
    });
  }

  readonly handlers: HandlersOf<'console.run' | 'console.answer' | 'console.complete' | 'console.history'> = {
    'console.run': (params, { signal, caller }) => this.#run(this.#panelOf(params, caller), params, signal),
    'console.answer': ({ consoleId, answer }) => {
      this.#panels.get(consoleId)?.output.answer(answer);
      return null;
    },
    'console.complete': (params, { signal, caller }) =>
      this.#panelOf(params, caller).shell.complete(params.text, signal),
    'console.history': async (params, { caller }) => {
      const { historyRead, shell } = this.#panelOf(params, caller);
      await historyRead;
      return [...shell.state.history.lines];
    },
  };

  async close(): Promise<void> {
    for (const consoleId of this.#panels.keys()) this.#end(consoleId);
    await Promise.all(this.#closing);
  }

  async #run(
    panel: Panel,
    { text, language }: Params<'console.run'>,
    signal: CancelSignal,
  ): Promise<Result<'console.run'>> {
    const {
      shell,
      shell: { state },
      output,
    } = panel;
    if (panel.running !== null) throw new UsageError('DuplicateCall', 'this console runs a command already');
    const running = createCancel(signal);
    panel.running = running;
    state.language = language;
    output.language = language;
    try {
      await panel.historyRead;
      await this.#shareCredentials(panel, running.signal);
      await shell.run(text, running.signal);
      if (state.ended) await state.restart();
      return { directory: state.directory };
    } finally {
      running.release();
      panel.running = null;
      output.flush();
    }
  }

  /** Adds to the console's session any credentials that the user has since added to the connection. */
  async #shareCredentials(panel: Panel, signal: CancelSignal): Promise<void> {
    const added = this.#parts.connections
      .get(panel.connectionId)
      .added.filter((each) => !panel.credentials.includes(each));
    if (added.length === 0) return;
    // Ignore a failure to open the session here, because the command itself will report it.
    const session = await panel.shell.state.session(signal).catch(() => null);
    if (session?.client.state !== 'connected') return;
    panel.credentials = [...panel.credentials, ...added];
    for (const { scheme, auth } of added.map(authInfoOf)) await session.client.addAuth(scheme, auth, { signal });
  }

  #panelOf({ consoleId, connectionId }: Params<'console.history'>, caller: Caller): Panel {
    const { ports, connections, journal, tell } = this.#parts;
    const connection = connections.get(connectionId);
    const present = this.#panels.get(consoleId);
    if (present !== undefined) return present;
    const {
      app: { version },
      clock,
      hash,
      transfer: { tools, files },
    } = ports;
    const machine = this.#parts.consoleMachine;
    const output = new PanelOutput(consoleId, clock, tell);
    const shell = new Shell(
      {
        version,
        clock,
        hash,
        tools,
        journal,
        machine,
        exports: files,
        open: (hosts) => openPanelSession(this.#parts, connection, hosts),
      },
      output,
    );
    const historyRead = shell.state.history.open(machine.histories, connection.profile.id);
    const panel = { connectionId, shell, output, historyRead, running: null, credentials: connection.added };
    this.#panels.set(consoleId, panel);
    caller.onGone(() => this.#end(consoleId));
    return panel;
  }

  #end(consoleId: string): void {
    const panel = this.#panels.get(consoleId);
    if (panel === undefined) return;
    this.#panels.delete(consoleId);
    panel.running?.cancel();
    panel.output.stop();
    const closing: Promise<void> = panel.shell.state.close().finally(() => this.#closing.delete(closing));
    this.#closing.add(closing);
  }
}
