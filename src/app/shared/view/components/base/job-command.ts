/** Converts a job to the equivalent console command. */

import type { AnyTransferJobSpec, TransferConflictPolicy, TransferSourceOrTarget } from '#app/jobs/contract/jobs.ts';
import { consoleCommandFormatters } from '#core/model/console-equivalent.ts';

type JobSpec<Kind> = Extract<AnyTransferJobSpec, { kind: Kind }>;

/**
 * Says for each field of a job which values the console can express. No field is optional here, so a new field of a
 * job does not compile until it has a rule.
 */
type FieldRules<Spec> = {
  readonly [Field in Exclude<keyof Spec, 'kind'>]-?: (value: Spec[Field]) => boolean;
};

/** The function that formats the command takes this field into account. */
const FORMATTED = (): boolean => true;
/** The field does not change which znodes the job reads or writes. */
const IRRELEVANT = (): boolean => true;
const MUST_BE_UNSET = (value: unknown): boolean => value == null;
const MUST_BE_ON = (value: boolean): boolean => value;
const MUST_BE_OFF = (value: boolean | undefined): boolean => value !== true;

const TARGET_RULES = { connectionId: FORMATTED, path: FORMATTED };
/** The console's commands copy and compare ACLs, and skip ephemeral znodes. */
const CONTENT_RULES = { acl: MUST_BE_ON, ephemerals: MUST_BE_OFF };

const DELETE_RULES: FieldRules<JobSpec<'delete'>> = {
  ...TARGET_RULES,
  acl: IRRELEVANT,
  ephemerals: MUST_BE_ON,
  noArchive: MUST_BE_OFF,
};

/** `setAcl -R` replaces the ACL of every znode in the subtree, including ephemeral znodes. */
const SET_ACL_RULES: FieldRules<JobSpec<'setAcl'>> = {
  ...TARGET_RULES,
  acl: FORMATTED,
  mode: (mode) => mode === 'replace',
  ephemerals: MUST_BE_ON,
  onlyIfAcl: MUST_BE_UNSET,
  excludePaths: MUST_BE_UNSET,
};

const EXPORT_RULES: FieldRules<JobSpec<'export'>> = {
  ...TARGET_RULES,
  ...CONTENT_RULES,
  file: FORMATTED,
  format: MUST_BE_UNSET,
  redact: MUST_BE_OFF,
  only: MUST_BE_UNSET,
  exclude: MUST_BE_UNSET,
  compression: IRRELEVANT,
  overwriteFile: IRRELEVANT,
  isSnapshot: IRRELEVANT,
  removeExtra: IRRELEVANT,
  confirmedDeletions: IRRELEVANT,
  from: MUST_BE_UNSET,
  consistency: IRRELEVANT,
};

const COMPARE_RULES: FieldRules<JobSpec<'compare'>> = {
  ...CONTENT_RULES,
  a: FORMATTED,
  b: FORMATTED,
  counters: MUST_BE_OFF,
  past: IRRELEVANT,
  exclude: MUST_BE_UNSET,
};

const WRITE_RULES: FieldRules<JobSpec<'write'>> = {
  ...TARGET_RULES,
  ...CONTENT_RULES,
  from: FORMATTED,
  policy: FORMATTED,
  removeExtra: FORMATTED,
  keepCounters: MUST_BE_UNSET,
  only: MUST_BE_UNSET,
  exclude: MUST_BE_UNSET,
  mappings: MUST_BE_UNSET,
  reviewed: FORMATTED,
  selectsAll: FORMATTED,
  unselected: MUST_BE_UNSET,
  parts: MUST_BE_UNSET,
  newAcls: (answers) => answers?.fromSource === undefined && answers?.stated === undefined,
  plan: MUST_BE_UNSET,
};

const MOVE_RULES: FieldRules<JobSpec<'move'>> = {
  ...TARGET_RULES,
  ...CONTENT_RULES,
  from: FORMATTED,
  policy: FORMATTED,
  keepCounters: MUST_BE_UNSET,
  children: MUST_BE_UNSET,
  mappings: MUST_BE_UNSET,
  reviewed: FORMATTED,
  selectsAll: FORMATTED,
};

/** `json://` names a whole, unedited export. */
const FILE_RULES: FieldRules<Extract<TransferSourceOrTarget, { kind: 'file' }>> = {
  file: FORMATTED,
  below: (below) => below === '',
  edited: MUST_BE_OFF,
  config: MUST_BE_UNSET,
  snapshot: IRRELEVANT,
  isPast: IRRELEVANT,
  modifiedMs: IRRELEVANT,
  at: MUST_BE_UNSET,
};

/**
 * Returns the console command that is equivalent to a job. Returns null if there is none, for example if the job lists
 * the znodes that it covers, writes only a part of a review, uses unsupported options or spans two ensembles.
 */
export function jobToConsoleCommand(spec: AnyTransferJobSpec): string | null {
  const { on: formatCommand, setAcl: formatSetAcl } = consoleCommandFormatters;

  switch (spec.kind) {
    case 'undo':
    case 'deleteMatches':
      return null;
    case 'delete':
      return followsRules(spec, DELETE_RULES) ? formatCommand('deleteall', [spec.path]) : null;
    case 'setAcl':
      return followsRules(spec, SET_ACL_RULES) ? formatSetAcl(spec.path, spec.acl, true) : null;
    case 'export':
      return followsRules(spec, EXPORT_RULES) ? formatCommand('cp -r', [spec.path, `json://${spec.file}`]) : null;
    case 'compare':
      return followsRules(spec, COMPARE_RULES) ? formatWithSides('diff', [spec.a, spec.b]) : null;
    case 'write':
      return followsRules(spec, WRITE_RULES) ? formatTransfer(chooseCopyCommand(spec), spec) : null;
    case 'move':
      return followsRules(spec, MOVE_RULES) ? formatTransfer(MOVE_COMMANDS[spec.policy], spec) : null;
  }
}

function followsRules<Spec>(spec: Spec, rules: FieldRules<Spec>): boolean {
  const fields = Object.keys(rules) as (keyof FieldRules<Spec> & keyof Spec)[];
  return fields.every((field) => (rules[field] as (value: unknown) => boolean)(spec[field]));
}

type CommandByPolicy = Partial<Record<TransferConflictPolicy, string>>;

const MOVE_COMMANDS: CommandByPolicy = { stop: 'mv', overwrite: 'mv -f' };
const COPY_COMMANDS: CommandByPolicy = { skip: 'cp -r', overwrite: 'cp -r -f' };
const MIRROR_COMMANDS: CommandByPolicy = { overwrite: 'mirror' };

function chooseCopyCommand({ removeExtra, policy }: JobSpec<'write'>): string | undefined {
  return removeExtra ? MIRROR_COMMANDS[policy] : COPY_COMMANDS[policy];
}

function formatTransfer(command: string | undefined, spec: JobSpec<'write' | 'move'>): string | null {
  if (command === undefined || (spec.reviewed === true && spec.selectsAll !== true)) return null;
  return formatWithSides(command, [spec.from, { kind: 'live', connectionId: spec.connectionId, path: spec.path }]);
}

function formatWithSides(command: string, sides: readonly TransferSourceOrTarget[]): string | null {
  const connectionIds = new Set(sides.flatMap((side) => (side.kind === 'live' ? [side.connectionId] : [])));
  if (connectionIds.size > 1) return null;

  const locations = sides.map(formatLocation);
  return locations.every((location) => location !== null) ? consoleCommandFormatters.on(command, locations) : null;
}

function formatLocation(side: TransferSourceOrTarget): string | null {
  if (side.kind === 'live') return side.path;
  return followsRules(side, FILE_RULES) ? `json://${side.file}` : null;
}
