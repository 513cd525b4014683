/**
 * Defines the syntax of Lab scripts (docs/reference/lab-scripts.md). The parser interprets these usage strings directly: a
 * lowercase word is a keyword, an uppercase word is a placeholder, and brackets mark an optional part.
 */

export const LAB_SCRIPT_GRAMMAR = {
  servers: 'servers COUNT',
  observers: 'observers COUNT',
  engine: 'engine embedded|apache',
  tick: 'tick TIME',

  process: 'kill|stop|start|restart|pause|resume WHO [as NAME]',
  name: 'name WHO as NAME',
  add: 'add server|observer [as NAME]',
  remove: 'remove WHO',
  cut: 'cut WHO [OTHER] [as NAME]',
  partition: 'partition GROUP [OTHERS]',
  slow: 'slow WHO [OTHER] TIME',
  lose: 'lose WHO [OTHER] PERCENT',
  heal: 'heal [WHO] [OTHER]',
  wait: 'wait TIME',

  spawn: 'spawn NAME [on WHO] COMMAND...',
  exec: 'exec COMMAND...',
  client: 'client NAME [on WHO] [timeout TIME] [&]',

  expectLeader: 'expect [no] leader [as NAME] [within TIME]',
  expectRole: 'expect WHO is leader|follower|observer|looking [within TIME]',
  expectNode: 'expect [no] node PATH [VALUE] [within TIME]',
  expectChildren: 'expect COUNT children PATH [within TIME]',
  expectSays: 'expect CLIENT says TEXT [within TIME]',
  expectSaid: 'expect CLIENT never|once said TEXT',
  expectSilence: 'expect CLIENT does not say TEXT [after SUCCESSOR] for TIME',
  expectRuns: 'expect CLIENT runs',
  expectExit: 'expect CLIENT exits COUNT [within TIME]',

  create: 'CLIENT create [-e] [-s] PATH [VALUE] [&]',
  set: 'CLIENT set PATH VALUE [&]',
  read: 'CLIENT get|ls|exists [-w] PATH [&]',
  onPath: 'CLIENT delete|sync|watch|lock|unlock|take PATH [&]',
  close: 'CLIENT close',
} as const;

export type LabStepKind = keyof typeof LAB_SCRIPT_GRAMMAR;

/** The kinds of step that configure the ensemble. They must come before all other steps in a script. */
export const ENSEMBLE_SETUP_STEP_KINDS: readonly LabStepKind[] = ['servers', 'observers', 'engine', 'tick'];

export const SERVER_ROLE_KEYWORDS: readonly string[] = ['leader', 'follower', 'observer'];

/** The prefix of `server of NAME`, which refers to the server that a client or program is connected to. */
export const CONNECTED_SERVER_REFERENCE_PREFIX = 'server of ';

/** Returns NAME from `server of NAME`, or undefined for any other server reference. */
export const parseConnectedServerReference = (who: string): string | undefined =>
  who.startsWith(CONNECTED_SERVER_REFERENCE_PREFIX) ? who.slice(CONNECTED_SERVER_REFERENCE_PREFIX.length) : undefined;

/** A parsed script line. Fields that the line does not provide are empty. */
export interface LabScriptStep {
  readonly form: LabStepKind;
  /** The line number, starting at 1. */
  readonly line: number;
  readonly text: string;
  /** If the grammar offers alternative keywords, such as `kill|stop`, this is the one that the line uses. */
  readonly choice: string;
  /** The literal keywords and flags in the line, except the one in `choice`. */
  readonly flags: readonly string[];
  readonly who: readonly string[];
  readonly others: readonly string[];
  readonly name: string;
  readonly client: string;
  readonly path: string;
  readonly value: string | null;
  readonly ms: number | null;
  /** The number that the line gives for a COUNT or PERCENT placeholder of the grammar. */
  readonly amount: number;
  readonly command: readonly string[];
}
