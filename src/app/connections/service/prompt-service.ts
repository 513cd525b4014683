/**
 * Manages the prompts that are shown while connecting, such as for an SSH password. Each prompt is shown in one window
 * at a time and is answered at most once. It disappears if the code that opened it cancels it.
 */

import type { Random } from '#core/base/random.ts';
import { onCancel } from '#core/base/signal.ts';
import type { ConnectionRoutePrompt } from '../contract/route-prompts.ts';
import type { CallingRenderer, CommandHandlersFor, ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { RoutePrompter, RoutePromptAnswer } from '../../shared/service/ports.ts';
import { createRandomId } from '../../shared/service/util/ids.ts';

interface PendingPrompt {
  readonly question: ConnectionRoutePrompt;
  readonly answer: (answer: RoutePromptAnswer | null) => void;
  /** The renderer that is showing the prompt. */
  shownBy: CallingRenderer | null;
}

export interface RoutePromptService {
  /**
   * Creates the prompt function for one connection.
   *
   * @param connection The connection's name.
   */
  createPrompter(connection: string, profileId?: string | null): RoutePrompter;
  list(): ConnectionRoutePrompt[];
  claim(id: string, caller: CallingRenderer): boolean;
  /** Resolves a pending prompt. A null answer means that the user dismissed it. */
  answer(id: string, answer: RoutePromptAnswer | null): void;
}

/** Creates the prompt service, which all connections share. */
export function createRoutePromptService(random: Random, emit: ServiceEventEmitFn): RoutePromptService {
  const pending = new Map<string, PendingPrompt>();
  const list = (): ConnectionRoutePrompt[] => [...pending.values()].map(({ question }) => question);
  const changed = (): void => emit('questions.changed', list());
  return {
    list,
    createPrompter: (connection, profileId) => (request, signal) =>
      new Promise((resolve) => {
        const id = createRandomId(random);
        let removeCancelListener: () => void = () => undefined;
        const answer = (response: RoutePromptAnswer | null): void => {
          if (!pending.delete(id)) return;
          removeCancelListener();
          resolve(response);
          changed();
        };
        const question = { ...request, id, connection, ...(request.canKeep && profileId ? { profileId } : {}) };
        pending.set(id, { question, answer, shownBy: null });
        changed();
        removeCancelListener = onCancel(signal, () => answer(null));
      }),
    claim(id, caller) {
      const entry = pending.get(id);
      if (entry === undefined || (entry.shownBy !== null && entry.shownBy !== caller)) return false;
      if (entry.shownBy === caller) return true;
      entry.shownBy = caller;
      caller.onGone(() => {
        if (pending.get(id) !== entry) return;
        entry.shownBy = null;
        changed();
      });
      return true;
    },
    answer: (id, answer) => pending.get(id)?.answer(answer),
  };
}

/** Creates the handlers for the `questions.*` calls. */
export function createRoutePromptHandlers(
  questions: RoutePromptService,
): CommandHandlersFor<'questions.list' | 'questions.claim' | 'questions.answer'> {
  return {
    'questions.list': () => questions.list(),
    'questions.claim': ({ id }, { caller }) => questions.claim(id, caller),
    'questions.answer': ({ id, answer, keep }) => {
      questions.answer(id, answer === null ? null : { text: answer, keep });
      return null;
    },
  };
}
