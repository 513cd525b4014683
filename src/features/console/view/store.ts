/** Holds the console state of each connection. A command keeps running while the panel is hidden. */

import { defineStore } from 'pinia';
import { shallowReactive } from 'vue';
import {
  MAX_CONSOLE_LINES,
  estimateConsoleLineRenderCost,
  type ConsoleContext,
  type ConsoleLine,
  type ConsoleCompletions,
} from '../contract.ts';
import type { EventPayload } from '#app/shared/contract/contract.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { maskCommandPasswords } from '../core/mask-command.ts';
import { escapeControlCharacters, escapeForDisplay } from '#core/model/display-escape.ts';
import { randomId } from '#app/shared/view/base/random-id.ts';
import { getTranslation } from '#app/shared/view/i18n/backend-messages.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getBackend, toUiFailure, isCallCancelledError } from '#app/shared/view/stores/backend.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';

export interface ConsoleLineWithRenderKey extends ConsoleLine {
  readonly key: number;
}

export interface ConsoleState extends ConsoleContext {
  consoleId: string;
  /** Whether a command has run since the console got its ID. */
  isUsed: boolean;
  lines: readonly ConsoleLineWithRenderKey[];
  /** The number of earlier lines that were dropped from the output. */
  dropped: number;
  /** The text in the input field. */
  draft: string;
  /** The command history, oldest first. */
  typed: readonly string[];
  running: AbortController | null;
  progress: string | null;
  question: string | null;
  failure: Failure | null;
}

let lastKey = 0;

function print(state: ConsoleState, added: readonly ConsoleLine[]): void {
  const lines = [...state.lines, ...added.map((line) => ({ ...line, key: ++lastKey }))];
  let weight = 0;
  const first = Math.min(
    lines.length - 1,
    lines.findLastIndex((line) => (weight += estimateConsoleLineRenderCost(line)) > MAX_CONSOLE_LINES) + 1,
  );
  Object.assign(state, { lines: lines.slice(first), dropped: state.dropped + Math.max(0, first) });
}

function applyOutputEvent(
  state: ConsoleState,
  { cleared, dropped, lines, progress, question }: EventPayload<'console.output'>,
): void {
  // The backend may have discarded some output lines. In that case, also remove the lines that are already shown, so
  // that the visible output has no gap.
  if (cleared || dropped > 0)
    Object.assign(state, { lines: [], dropped: dropped + (cleared ? 0 : state.dropped + state.lines.length) });
  if (lines.length > 0) print(state, lines);
  Object.assign(state, { progress, question });
}

/** Creates an empty console and loads its command history in the background. */
function createConsoleState(connectionId: string): ConsoleState {
  const state = shallowReactive<ConsoleState>({
    consoleId: randomId(),
    lines: [],
    dropped: 0,
    isUsed: false,
    directory: '/',
    quoting: 'default',
    draft: '',
    typed: [],
    running: null,
    progress: null,
    question: null,
    failure: null,
  });
  getBackend()
    .call('console.history', { connectionId, consoleId: state.consoleId })
    .then(
      (history) => Object.assign(state, { typed: [...history, ...state.typed] }),
      (thrown: unknown) => Object.assign(state, { failure: toUiFailure(thrown) }),
    );
  return state;
}

const getContext = ({ directory, quoting }: ConsoleState): ConsoleContext => ({ directory, quoting });

/** The backend closes all consoles of a UI whose link has dropped. The next command creates one with the same context. */
function replaceLostConsole(state: ConsoleState): void {
  if (state.isUsed) print(state, [{ kind: 'note', parts: [{ text: useText().t('console.linkLost'), strong: true }] }]);
  Object.assign(state, { consoleId: randomId(), isUsed: false });
}

/** Echoes a command and runs it. Its output arrives as `console.output` events. */
async function runCommand(connectionId: string, state: ConsoleState, text: string): Promise<void> {
  const running = new AbortController();
  const typed = [...state.typed.filter((each) => each !== text), text];
  Object.assign(state, { running, failure: null, typed });
  state.isUsed ||= getBackend().linkState.kind === 'open';
  print(state, [
    {
      kind: 'typed',
      parts: [
        { text: `${escapeForDisplay(maskZnodeNames(state.directory))}> ` },
        { text: escapeControlCharacters(maskCommandPasswords(text)) },
      ],
    },
  ]);
  try {
    Object.assign(
      state,
      await getBackend().call(
        'console.run',
        {
          connectionId,
          consoleId: state.consoleId,
          context: getContext(state),
          text,
          ...getTranslation(useText().language.value, 'consoleOutput'),
        },
        { signal: running.signal },
      ),
    );
  } catch (thrown) {
    if (!isCallCancelledError(thrown)) state.failure = toUiFailure(thrown);
  } finally {
    Object.assign(state, { running: null, progress: null, question: null });
  }
}

export const useConsoleStore = defineStore('console', () => {
  const consoles = new Map<string, ConsoleState>();

  getBackend().on('console.output', (output) => {
    for (const state of consoles.values()) if (state.consoleId === output.consoleId) applyOutputEvent(state, output);
  });
  getBackend().on('connections.closed', ({ connectionId }) => void consoles.delete(connectionId));
  getBackend().onLinkState(() => consoles.forEach(replaceLostConsole));

  function of(connectionId: string): ConsoleState {
    const existing = consoles.get(connectionId);
    if (existing !== undefined) return existing;
    const state = createConsoleState(connectionId);
    consoles.set(connectionId, state);
    return state;
  }

  const idsOf = (connectionId: string) => ({ connectionId, consoleId: of(connectionId).consoleId });

  const run = (connectionId: string, text: string): Promise<void> => runCommand(connectionId, of(connectionId), text);

  /**
   * Submits the input. It is sent as the reply if a prompt is waiting, or else run as a command if no command is
   * running.
   */
  function submitInput(connectionId: string): void {
    const state = of(connectionId);
    const { draft, question, running } = state;
    if (question === null && (running !== null || draft.trim() === '')) return;
    state.draft = '';
    // Ignore a failure to send the user's answer. The command that asked the question then fails too, and reports the
    // error.
    void (question === null
      ? run(connectionId, draft)
      : getBackend()
          .call('console.answer', { ...idsOf(connectionId), answer: draft })
          .catch(() => undefined));
  }

  const complete = (connectionId: string, text: string): Promise<ConsoleCompletions> =>
    getBackend()
      .call('console.complete', { ...idsOf(connectionId), context: getContext(of(connectionId)), text })
      .catch(() => ({ start: text.length, words: [] }));

  return { of, run, submitInput, complete };
});
