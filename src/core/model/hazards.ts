/**
 * The table of hazards: everything that a job can warn about or be refused for, and how each route treats it. A guard
 * raises a kind for a path, and the window, the console and the commands only read this table. The texts are in
 * `core/messages/hazards.ts`, and docs/reference/hazards.md shows the same table to users.
 */

import type { FailureCode, NonUiErrorCode } from './failure-codes.ts';

/** The console's `cp` and `mirror` take the options of `import`, `mv` those of `move`, and `deleteall` of `delete`. */
export type HazardJob = 'import' | 'copy' | 'move' | 'delete';

/** The options that only accept hazards. The commands and the console declare each one for the listed jobs. */
export const HAZARD_OPTIONS = {
  '--accept-acl': ['import', 'copy', 'move', 'delete'],
  '--keep-going': ['import', 'copy'],
  '--accept-table-version': ['import', 'copy', 'move'],
  '--no-check-syntax': ['import'],
  '--accept-plain-text': ['import'],
  '--accept-placeholders': ['import', 'copy', 'move'],
  '--accept-ignored-fields': ['import', 'copy'],
  '--no-consistent': ['copy'],
} as const satisfies Record<string, readonly HazardJob[]>;

export type HazardOption = keyof typeof HAZARD_OPTIONS;

/** The other options have a further effect, so each command declares them itself. */
export type AcceptingOption =
  | HazardOption
  | '--yes'
  | '--no-skip-ignored'
  | '--save-large'
  | '--accept-empty'
  | '--accept-incomplete'
  | '--subpath';

export interface HazardRule {
  /**
   * What happens unless the hazard is accepted. A terminal asks about every kind that does not only inform.
   * - stops: a script is refused. A job without a plan ends before that write.
   * - skips: a script with a plan is refused. Any other job, and one with `--keep-going`, skips the znode.
   * - asks: a script continues with a warning.
   * - informs: every route continues with a warning.
   */
  readonly effect: 'stops' | 'skips' | 'asks' | 'informs';
  readonly option?: AcceptingOption;
  /** The error code of the refusal. The default is NotConfirmed. */
  readonly code?: FailureCode | NonUiErrorCode;
  /** Set if a review makes such a write only if the user selects its row. */
  readonly needsSelection?: true;
  /** Set if a dry run that lists the hazard still exits with 0, because users run one in order to decide about it. */
  readonly passesDryRun?: true;
  /** Set if the warning is printed even with `--quiet`, because it may concern a secret. */
  readonly ignoresQuiet?: true;
  /** Set if an undo may not be able to revert the write. */
  readonly limitsUndo?: true;
  /** The warning that each znode of this hazard also gets, and that tells nothing more. A review shows only that. */
  readonly implies?: 'widerThanParent' | 'aclNotCopied' | 'exposesValue';
}

const INFORMS = { effect: 'informs' } as const;
const ACCEPT_ACL = { option: '--accept-acl', code: 'AclNotAccepted' } as const;

const RULES = {
  // Access
  lockout: { effect: 'asks', limitsUndo: true },
  possibleLockout: { effect: 'informs', limitsUndo: true },
  widensAccess: { effect: 'stops', ...ACCEPT_ACL, needsSelection: true },
  opensParent: { effect: 'stops', ...ACCEPT_ACL, implies: 'widerThanParent' },
  addsReader: { effect: 'stops', ...ACCEPT_ACL, implies: 'widerThanParent' },
  publishesValue: { effect: 'stops', ...ACCEPT_ACL, implies: 'exposesValue' },
  substituteAcl: { effect: 'skips', ...ACCEPT_ACL, implies: 'aclNotCopied' },
  temporaryAcl: { effect: 'informs', ignoresQuiet: true },
  notUndoable: { effect: 'informs', limitsUndo: true },
  undoLimit: { effect: 'informs', limitsUndo: true },
  widerThanParent: { effect: 'asks', ...ACCEPT_ACL, needsSelection: true },
  aclNotCopied: { effect: 'asks', ...ACCEPT_ACL, needsSelection: true },
  aclNotSaved: INFORMS,

  // Sources and values
  readOnlyServer: INFORMS,
  lacksUnreadable: INFORMS,
  backupGaps: { effect: 'stops', option: '--keep-going', code: 'BadOptions' },
  incompleteBackup: { effect: 'stops', option: '--accept-incomplete', code: 'BadOptions' },
  nestsExport: { effect: 'stops', option: '--subpath', code: 'BadOptions' },
  sourceChanged: { effect: 'stops', option: '--no-consistent' },
  strayFile: { effect: 'stops', option: '--no-skip-ignored', needsSelection: true, passesDryRun: true },
  brokenSyntax: { effect: 'stops', option: '--no-check-syntax', needsSelection: true },
  invalidSyntax: INFORMS,
  bypassesFormat: { effect: 'stops', option: '--accept-plain-text', needsSelection: true, ignoresQuiet: true },
  formatsUnknown: { effect: 'asks', ignoresQuiet: true },
  emptyInput: { effect: 'stops', option: '--accept-empty' },
  lineEndings: INFORMS,
  exposesValue: { effect: 'skips', ...ACCEPT_ACL, needsSelection: true },
  replacesPrivate: { effect: 'informs', needsSelection: true, ignoresQuiet: true },
  erasesData: { effect: 'informs', needsSelection: true },
  changesMarked: { effect: 'informs', needsSelection: true },
  writesIgnoredField: { effect: 'stops', option: '--accept-ignored-fields', needsSelection: true },
  unmatchedField: { effect: 'informs', ignoresQuiet: true },
  keptByKeyEnd: INFORMS,
  unmatchedExclusion: INFORMS,
  keptAsTyped: INFORMS,
  leftoverItem: INFORMS,
  privateField: INFORMS,
  flatKeys: INFORMS,
  pathNotKept: INFORMS,
  quotedAsText: INFORMS,
  unequalTableVersions: { effect: 'stops', option: '--accept-table-version' },
  tableVersionReset: INFORMS,
  placeholders: { effect: 'informs', ignoresQuiet: true },
  replacesSecret: { effect: 'stops', option: '--accept-placeholders', needsSelection: true },

  // Znodes that count as `same`, but are not proven identical
  aclNotCompared: INFORMS,
  childrenNotCompared: INFORMS,
  dataNotCompared: INFORMS,

  // Redacted exports
  secretReplaced: INFORMS,
  valueEmptied: INFORMS,
  secretsMayRemain: INFORMS,

  // Deletions
  deletesMost: { effect: 'stops', option: '--yes', passesDryRun: true },
  deletesMostFiles: { effect: 'asks', option: '--yes' },
  largeValues: { effect: 'stops', option: '--save-large', code: 'LargeValues', passesDryRun: true },
  hiddenAcl: { effect: 'skips', ...ACCEPT_ACL, limitsUndo: true },
  counterReset: INFORMS,
  inUse: INFORMS,
  inUseSkipped: INFORMS,
  heldLock: INFORMS,
  applicationData: INFORMS,
  keptByNumber: INFORMS,
  notRestorable: { effect: 'asks', limitsUndo: true },

  // Plans
  needsAuth: INFORMS,
  permissionUnknown: INFORMS,
  writeFails: { effect: 'stops', option: '--keep-going', code: 'PlanIncomplete' },
} as const satisfies Record<string, HazardRule>;

export type HazardKind = keyof typeof RULES;
/** The kinds that can refuse a script. */
export type RefusingHazardKind = {
  [Kind in HazardKind]: (typeof RULES)[Kind]['effect'] extends 'stops' | 'skips' ? Kind : never;
}[HazardKind];
export const HAZARDS: Readonly<Record<HazardKind, HazardRule>> = RULES;
export const HAZARD_KINDS = Object.keys(RULES) as [HazardKind, ...HazardKind[]];

/** The znodes for which a job has raised one kind of hazard. */
export interface HazardFinding {
  readonly kind: HazardKind;
  readonly count: number;
  /** The absolute paths of the first few. */
  readonly paths: readonly string[];
  /** What is wrong with each of `paths`, if the kind does not say it. */
  readonly details?: readonly string[];
  /** The number of znodes or files in the target, of which `count` are deleted. */
  readonly total?: number;
  /** The size of the large values. */
  readonly bytes?: number;
  /** The value of `--subpath` that selects the target's own subtree in an export. */
  readonly subpath?: string;
}

export const listHazardOptions = (job: string): HazardOption[] =>
  (Object.keys(HAZARD_OPTIONS) as HazardOption[]).filter((option) =>
    HAZARD_OPTIONS[option].some((each) => each === job),
  );

/** Returns the kinds that the given options accept. */
export const listAcceptedHazards = (options: readonly AcceptingOption[]): HazardKind[] =>
  HAZARD_KINDS.filter((kind) => options.some((option) => option === HAZARDS[kind].option));

/** Returns the kinds that a user accepts by applying a review that displays these. */
export const listShownHazards = (displayed: readonly HazardKind[]): HazardKind[] =>
  HAZARD_KINDS.filter((kind) => displayed.some((each) => each === kind || each === HAZARDS[kind].implies));

/** Whether a review makes a write only if the user selects it. */
export const needsExplicitSelection = (kinds: readonly HazardKind[] = []): boolean =>
  kinds.some((kind) => HAZARDS[kind].needsSelection);

export const limitsUndo = (kind: HazardKind): boolean => HAZARDS[kind].limitsUndo === true;

/** Returns the warnings that the listed hazards do not repeat. One that concerns more znodes than its hazard stays. */
export function omitRepeatedWarnings<Warning extends HazardFinding>(
  warnings: readonly Warning[],
  hazards: readonly HazardFinding[],
): Warning[] {
  const repeats = ({ kind, count }: HazardFinding, warning: Warning): boolean =>
    kind === warning.kind || (HAZARDS[kind].implies === warning.kind && count === warning.count);
  return warnings.filter((warning) => !hazards.some((hazard) => repeats(hazard, warning)));
}

/** Whether a dry run with these undecided hazards exits with 1. */
export const failsDryRun = (findings: readonly HazardFinding[] = []): boolean =>
  findings.some(({ kind }) => HAZARDS[kind].passesDryRun !== true);
