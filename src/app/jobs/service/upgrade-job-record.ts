/** Converts the stored record of a job from an earlier form to the current one. */

import * as v from 'valibot';
import type { HazardKind } from '#core/model/hazards.ts';
import type { TransferJob } from '../contract/jobs.ts';

/** In version 1, the kind also announced the fields `reviewed` and `mappings`, as in `reviewed:mapped:move`. */
const KIND_PREFIXES = /^(?:reviewed:)?(?:mapped:)?/;

const RENAMED_JOB_KINDS = new Map([['moveChildren', 'move']]);
const RENAMED_FAILURE_KINDS = new Map([
  ['answer', 'server'],
  ['weather', 'transient'],
]);
const RENAMED_FAILURE_CODES = new Map([
  ['NobodyToAsk', 'PromptUnavailable'],
  ['NoSuchMoment', 'BadPointInTime'],
]);

const Version1Schema = v.object({
  record: v.looseObject({
    work: v.looseObject({ kind: v.string() }),
    failure: v.nullable(v.looseObject({ kind: v.string(), code: v.string() })),
  }),
  profiles: v.unknown(),
  /** If it is present, it has all warnings, and the record only some of them. */
  warnings: v.optional(v.unknown()),
});

const rename = (name: string, names: ReadonlyMap<string, string>): string => names.get(name) ?? name;

/**
 * Returns the record of a line of version 1. The caller validates it.
 *
 * @throws ValiError if the line has another shape.
 */
export function upgradeJobRecord(line: unknown): unknown {
  const { record, profiles, warnings } = v.parse(Version1Schema, line);
  const { work, failure } = record;
  return {
    ...record,
    profiles,
    work: { ...work, kind: rename(work.kind.replace(KIND_PREFIXES, ''), RENAMED_JOB_KINDS) },
    failure: failure && {
      ...failure,
      kind: rename(failure.kind, RENAMED_FAILURE_KINDS),
      code: rename(failure.code, RENAMED_FAILURE_CODES),
    },
    ...(warnings !== undefined && { warnings }),
  };
}

/** Up to 1.0.0-rc.10, the window stored no hazards with a job, and accepted these for every one. */
const FORMERLY_ACCEPTED: readonly HazardKind[] = [
  'widensAccess',
  'opensParent',
  'publishesValue',
  'substituteAcl',
  'backupGaps',
  'strayFile',
  'brokenSyntax',
  'bypassesFormat',
  'exposesValue',
  'writesIgnoredField',
  'unequalTableVersions',
  'replacesSecret',
  'largeValues',
];

/** Lets an unfinished job resume with what it accepted at its start. */
export function addAcceptedHazards(record: TransferJob): TransferJob {
  const isUnfinished = record.resumable || record.endedAtMs === null;
  return isUnfinished && record.accepts === undefined ? { ...record, accepts: [...FORMERLY_ACCEPTED] } : record;
}
