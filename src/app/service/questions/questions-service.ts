/**
 * Manages the prompts that routes show to the user, such as for an SSH password. Each prompt is answered at most once,
 * is shown by one renderer at a time, and disappears when its route cancels it.
 */

import type { Random } from '../../../core/base/random.ts';
import { onCancel } from '../../../core/base/signal.ts';
import type { Question } from '../../contract/questions.ts';
import type { Caller, HandlersOf, Tell } from '../context.ts';
import type { AskPerson, WayAnswer } from '../ports.ts';
import { newId } from '../util/ids.ts';

interface Waiting {
  readonly question: Question;
  readonly answer: (answer: WayAnswer | null) => void;
  /** The renderer that is showing the prompt. */
  shownBy: Caller | null;
}

export interface QuestionsService {
  /**
   * Creates the prompt function for one connection.
   *
   * @param connection The connection's name.
   */
  asker(connection: string): AskPerson;
  list(): Question[];
  take(id: string, by: Caller): boolean;
  /** @param answer Null if the user dismissed the prompt. */
  answer(id: string, answer: WayAnswer | null): void;
}

/** Creates the prompt service, which all connections share. */
export function createQuestions(random: Random, tell: Tell): QuestionsService {
  const waiting = new Map<string, Waiting>();
  const list = (): Question[] => [...waiting.values()].map(({ question }) => question);
  const changed = (): void => tell('questions.changed', list());
  return {
    list,
    asker: (connection) => (about, signal) =>
      new Promise((resolve) => {
        const id = newId(random);
        let unlisten: () => void = () => undefined;
        const answer = (given: WayAnswer | null): void => {
          if (!waiting.delete(id)) return;
          unlisten();
          resolve(given);
          changed();
        };
        waiting.set(id, { question: { ...about, id, connection }, answer, shownBy: null });
        changed();
        unlisten = onCancel(signal, () => answer(null));
      }),
    take(id, by) {
      const entry = waiting.get(id);
      if (entry === undefined || (entry.shownBy !== null && entry.shownBy !== by)) return false;
      if (entry.shownBy === by) return true;
      entry.shownBy = by;
      by.onGone(() => {
        if (waiting.get(id) !== entry) return;
        entry.shownBy = null;
        changed();
      });
      return true;
    },
    answer: (id, answer) => waiting.get(id)?.answer(answer),
  };
}

/** Creates the handlers for the `questions.*` calls. */
export function questionHandlers(
  questions: QuestionsService,
): HandlersOf<'questions.list' | 'questions.take' | 'questions.answer'> {
  return {
    'questions.list': () => questions.list(),
    'questions.take': ({ id }, { caller }) => questions.take(id, caller),
    'questions.answer': ({ id, answer, keep }) => {
      questions.answer(id, answer === null ? null : { text: answer, keep });
      return null;
    },
  };
}
