/**
 * Questions that wait for a person. In: what the way to a server asks. Out: one answer, or none. Must hold: each is
 * answered once, shown by one view at a time, and gone when whoever asked takes it back.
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
  /** The view that shows it. */
  shownBy: Caller | null;
}

export interface QuestionsService {
  /** Asks on behalf of a connection. @param connection its name */
  asker(connection: string): AskPerson;
  list(): Question[];
  take(id: string, by: Caller): boolean;
  /** @param answer null: the person gives up */
  answer(id: string, answer: WayAnswer | null): void;
}

/** The questions of the app, for all its connections. */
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

/** The handlers of `questions.*`. */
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
