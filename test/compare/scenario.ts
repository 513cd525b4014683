/** The types in which scenarios are written. README.md describes the variables of a command line. */

export interface SeededZnode {
  readonly data?: string | Uint8Array;
  /** Entries such as `world:anyone:r`, separated by commas. The default is the open ACL. */
  readonly acl?: string;
  /** The number of children that were ever created. The default is the number that it has. */
  readonly counter?: number;
  readonly version?: number;
  /** The default is one day. */
  readonly ageDays?: number;
}

/** Znodes or their values, by their paths below the scenario's root. Parents need not be listed. */
export type Tree = Readonly<Record<string, SeededZnode | string>>;

/** The scenarios that name the same object share a server, one after the other. */
export interface ServerSpec {
  readonly name: string;
  /** Gives the server this heap, and makes it exit on `OutOfMemoryError`. */
  readonly heapMegabytes?: number;
  /** Znodes that belong to no scenario, by their paths below `/`. */
  readonly tree?: () => Tree;
}

/** A write of the other client. The path is below the scenario's root. */
export type OtherWrite = readonly [
  operation: 'create' | 'createEphemeral' | 'createSequential' | 'set' | 'delete',
  path: string,
  data?: string,
];

/**
 * Something that happens while a command runs. The traffic triggers it and waits for it, so that it happens at the same
 * point of the job on any machine.
 */
export interface Interference {
  /** The number of the request, or of the write request, that is held back for it. The first is 1. */
  readonly at: { readonly request: number } | { readonly write: number };
  readonly action: 'cutLink' | 'pressCtrlC' | readonly OtherWrite[];
}

export interface CommandStep {
  /** The arguments of `zooscope`. Single quotes keep an argument together. */
  readonly run: string;
  /** What to compare besides the exit code. The default is `json`, which adds `--json`. */
  readonly output?: 'json' | 'text' | 'none';
  /** JSON fields that hold wording or differ between two runs, in addition to the usual messages, times and IDs. */
  readonly ignoredFields?: readonly string[];
  readonly isAnonymous?: boolean;
  readonly during?: readonly Interference[];
}

export type Step = string | CommandStep | { readonly otherClient: readonly OtherWrite[] };

export interface Scenario {
  /** `group/subject`, in lower case with hyphens. */
  readonly name: string;
  readonly tree: () => Tree;
  /** Such scenarios share the znodes of the same `tree`, and their final tree is not read. */
  readonly isReadOnly?: boolean;
  readonly server?: ServerSpec;
  /** Files in the commands' working directory. */
  readonly files?: Readonly<Record<string, string>>;
  readonly hasUnwritableHome?: boolean;
  readonly steps: readonly Step[];
}
