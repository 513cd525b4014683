/**
 * Every line that a script of the lab may have (docs/lab-scripts.md). A form is its own parser: a word in small letters
 * stands for itself, one in capitals for a value, brackets for what may be left out.
 */

export const FORMS = {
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

export type FormName = keyof typeof FORMS;

/** They say what ensemble is made, and stand first. */
export const HEAD_FORMS: readonly FormName[] = ['servers', 'observers', 'engine', 'tick'];

export const ROLE_WORDS: readonly string[] = ['leader', 'follower', 'observer'];

/** How a WHO begins that is the server to which a client or a program is connected. */
export const SERVER_OF = 'server of ';

/** The client or program of `server of NAME`; undefined for any other WHO. */
export const guestOf = (who: string): string | undefined =>
  who.startsWith(SERVER_OF) ? who.slice(SERVER_OF.length) : undefined;

/** One line, understood. What its form does not have, or what was left out, is empty. */
export interface Step {
  readonly form: FormName;
  /** From 1. */
  readonly line: number;
  readonly text: string;
  /** Which of the words with `|` between them it has. */
  readonly choice: string;
  /** The words that stand for themselves. */
  readonly flags: readonly string[];
  readonly who: readonly string[];
  readonly others: readonly string[];
  readonly name: string;
  readonly client: string;
  readonly path: string;
  readonly value: string | null;
  readonly ms: number | null;
  /** A count, or per cent. */
  readonly amount: number;
  readonly command: readonly string[];
}
