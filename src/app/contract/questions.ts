/** What the way to a server asks a person while it is opened: passwords, codes, whether a host is the right one. */

import * as v from 'valibot';
import { command } from './define.ts';

/**
 * - hostKey: whether an unknown host is the right one; confirm: some other yes or no
 * - notice: nothing to type (touch the security key): it goes away by itself
 * - code: whatever else is asked, mostly a one-time code
 */
export const QUESTION_KINDS = ['password', 'passphrase', 'pin', 'code', 'hostKey', 'confirm', 'notice'] as const;

export const Question = v.object({
  id: v.string(),
  /** The name of the connection that it is for. */
  connection: v.string(),
  kind: v.picklist(QUESTION_KINDS),
  /** Where the connection goes through, as the person wrote it. */
  through: v.string(),
  /** What it is about: `user@host`, the file of a key, the host whose key it is. */
  about: v.nullable(v.string()),
  /** The words of the program that asks. */
  text: v.string(),
  fingerprint: v.nullable(v.object({ keyType: v.string(), value: v.string() })),
  /** The last answer to it, given or kept, was not taken. */
  refused: v.boolean(),
  /** Whether the answer is one that can be kept. */
  canKeep: v.boolean(),
});
export type Question = v.InferOutput<typeof Question>;

const QuestionRef = v.object({ id: v.string() });

export const questionCommands = {
  'questions.list': command('read', v.object({}), v.array(Question)),
  /** Asks to be the view that shows it. False: another one does, or it is over. */
  'questions.take': command('admin', QuestionRef, v.boolean()),
  /** @property answer null: the person gives up, and with it the attempt. One that is over is ignored. */
  'questions.answer': command(
    'admin',
    v.object({ id: v.string(), answer: v.nullable(v.string()), keep: v.boolean() }),
    v.null(),
  ),
};

export const questionEvents = {
  /** All that wait; told when one comes or ends, and when the view that showed one has gone. */
  'questions.changed': v.array(Question),
};
