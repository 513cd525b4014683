/** Builds the report that a job emits for each znode. */

import type { WarningKind } from '../../model/job-warnings.ts';
import type { NodeRecord } from '../record.ts';
import type { Decision } from './decide.ts';
import type { Note, NoteStep } from './plan.ts';

export const SILENT: Note = {
  action: 'leave',
  differences: [],
  reason: null,
  message: null,
  kind: 'persistent',
  dataLength: 0,
  exists: true,
};

/** Whether the znode was skipped by a general rule, and not because of a conflict with its state. */
export function isRule({ reason }: Note): boolean {
  return reason === 'ephemeral' || reason === 'system' || reason === 'unreadable' || reason === 'vanished';
}

export function noteOf({ action, differences, reason, message }: Decision, record: NodeRecord | null): Note {
  const dataLength = record?.data?.length ?? record?.stat?.dataLength ?? 0;
  return {
    action,
    differences,
    reason,
    message,
    kind: record?.kind ?? 'persistent',
    dataLength,
    exists: action !== 'create',
  };
}

export function noteStep(relative: string, note: Note, leftOut: boolean, silent: boolean): NoteStep {
  return { kind: 'note', relative, note, leftOut, silent };
}

export const MASKED_CREATE = {
  reason: 'aclMasked',
  message: "its ACL is only partly known, so it was created with the known entries and this session's logins",
} as const;

export const REPAIR: Decision = {
  action: 'change',
  differences: ['acl'],
  reason: 'aclRepaired',
  message: 'an interrupted job had left a temporary ACL entry on it',
  blocks: false,
  stops: false,
};

export function withWarnings(note: Note, warnings: WarningKind[]): Note {
  return warnings.length === 0 ? note : { ...note, warnings };
}
