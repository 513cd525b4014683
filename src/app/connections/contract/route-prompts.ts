/**
 * Defines the prompts that a route such as an SSH tunnel shows while it connects: passwords, one-time codes and host
 * key confirmations.
 */

import * as v from 'valibot';
import { defineCommand } from '../../shared/contract/define.ts';

/**
 * The kinds of prompt.
 * - `hostKey`: asks whether to trust an unknown host key.
 * - `confirm`: any other yes-or-no question.
 * - `notice`: needs no input and closes automatically, such as "touch the security key".
 * - `code`: any other input, usually a one-time code.
 */
export const ROUTE_PROMPT_KINDS = ['password', 'passphrase', 'pin', 'code', 'hostKey', 'confirm', 'notice'] as const;

export const ConnectionRoutePrompt = v.object({
  id: v.string(),
  /** The name of the connection that is being opened. */
  connection: v.string(),
  kind: v.picklist(ROUTE_PROMPT_KINDS),
  /** For a notice about a slow login, what it waits for. */
  waitsFor: v.optional(v.picklist(['kubectlPlugin', 'cluster', 'sshAgent', 'sshHost', 'sshProxy'])),
  /** The tunnel's destination, as the user entered it, or the Kubernetes context. */
  through: v.string(),
  /** The subject of the prompt: `user@host`, a key file, or the host whose key must be confirmed. */
  about: v.nullable(v.string()),
  /** The prompt text, exactly as the external program printed it. */
  text: v.string(),
  fingerprint: v.nullable(v.object({ keyType: v.string(), value: v.string() })),
  /** Whether the previous answer to this prompt was rejected. That answer was either typed by the user or stored. */
  refused: v.boolean(),
  /** Whether the answer may be stored for later use. */
  canKeep: v.boolean(),
  /** The saved connection with which the answer would be stored. */
  profileId: v.optional(v.string()),
});
export type ConnectionRoutePrompt = v.InferOutput<typeof ConnectionRoutePrompt>;

const PromptRefSchema = v.object({ id: v.string() });

export const routePromptCommands = {
  'questions.list': defineCommand('read', v.object({}), v.array(ConnectionRoutePrompt)),
  /**
   * Reserves a prompt for the UI window that calls this. Returns false if another window is showing the prompt, or if
   * the prompt is no longer pending.
   */
  'questions.claim': defineCommand('admin', PromptRefSchema, v.boolean()),
  /**
   * Answers a prompt. A null answer cancels the connection attempt. The call is ignored if the prompt is no longer
   * pending.
   */
  'questions.answer': defineCommand(
    'admin',
    v.object({ id: v.string(), answer: v.nullable(v.string()), keep: v.boolean() }),
    v.null(),
  ),
};

export const routePromptEvents = {
  /**
   * Lists the pending prompts. Emitted when a prompt starts or ends, and when the UI that was showing one disconnects.
   */
  'questions.changed': v.array(ConnectionRoutePrompt),
};
