/**
 * Defines the prompts that a route such as an SSH tunnel shows while it connects: passwords, one-time codes and host
 * key confirmations.
 */

import * as v from 'valibot';
import { command } from './define.ts';

/**
 * The kinds of prompt.
 * - `hostKey`: asks whether to trust an unknown host key.
 * - `confirm`: any other yes-or-no question.
 * - `notice`: needs no input and closes automatically, such as "touch the security key".
 * - `code`: any other input, usually a one-time code.
 */
export const QUESTION_KINDS = ['password', 'passphrase', 'pin', 'code', 'hostKey', 'confirm', 'notice'] as const;

export const Question = v.object({
  id: v.string(),
  /** The name of the connection that is being opened. */
  connection: v.string(),
  kind: v.picklist(QUESTION_KINDS),
  /** The tunnel's destination, as the user entered it. */
  through: v.string(),
  /** The subject of the prompt: `user@host`, a key file, or the host whose key must be confirmed. */
  about: v.nullable(v.string()),
  /** The prompt text, exactly as the external program printed it. */
  text: v.string(),
  fingerprint: v.nullable(v.object({ keyType: v.string(), value: v.string() })),
  /** Whether the previous answer, entered or stored, was rejected. */
  refused: v.boolean(),
  /** Whether the answer may be stored for later use. */
  canKeep: v.boolean(),
});
export type Question = v.InferOutput<typeof Question>;

const QuestionRef = v.object({ id: v.string() });

export const questionCommands = {
  'questions.list': command('read', v.object({}), v.array(Question)),
  /** Claims a prompt for the calling UI. Returns false if another UI is showing it or it is no longer pending. */
  'questions.take': command('admin', QuestionRef, v.boolean()),
  /**
   * Answers a prompt. A null answer cancels the connection attempt. The call is ignored if the prompt is no longer
   * pending.
   */
  'questions.answer': command(
    'admin',
    v.object({ id: v.string(), answer: v.nullable(v.string()), keep: v.boolean() }),
    v.null(),
  ),
};

export const questionEvents = {
  /**
   * Lists the pending prompts. Emitted when a prompt starts or ends, and when the UI that was showing one disconnects.
   */
  'questions.changed': v.array(Question),
};
