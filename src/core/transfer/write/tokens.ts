/** Identifies a step by the state of its target, and by the data, ACL and mode that it writes. A token holds no value. */

import { encodeUtf8 } from '../../base/utf8.ts';
import type { Acl } from '../../model/acl.ts';
import { needsExplicitSelection } from '../../model/hazards.ts';
import { ignoreDataVersion } from '../../model/token-comparison.ts';
import { hashAcl, hashNodeData } from '../hashes.ts';
import type { TransferPlatformUtils } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import { getZnodeVersionKey } from './before-images.ts';
import type { ZnodeStep } from './step.ts';

const HASH_LENGTH = 16;
const OVERWRITE = 'overwrite ';
const DATA_PART = 'data:';

/** The hash treats null like empty data, so the length distinguishes them. */
const describeData = (tools: TransferPlatformUtils, { data }: Pick<NodeRecord, 'data'>): string =>
  `${data?.length} ${hashNodeData(tools, data).slice(0, HASH_LENGTH)}`;

function describeAcl(tools: TransferPlatformUtils, acl: readonly Acl[]): string {
  const hash = hashAcl(tools, acl);
  return hash.startsWith('auth:') ? hash : hash.slice(0, HASH_LENGTH);
}

/** A refused write has the token that it would have had, so that the job tries it and reports why it fails. */
export function computeToken(tools: TransferPlatformUtils, step: ZnodeStep): string {
  const { differences, want, newAcl, warnings } = step;
  if (want !== null && newAcl !== null) {
    const token = `create ${describeData(tools, want)} ${want.kind}:${want.ttlMs} ${describeAcl(tools, newAcl.acl)}`;
    return needsExplicitSelection(warnings) ? `${token} risk` : token;
  }

  const current = asNodeRecord(step.target);
  const parts: string[] = [step.refusedAction ?? step.action];
  if (current !== null) parts.push(getZnodeVersionKey(current));
  if (want !== null && differences.includes('data')) parts.push(describeData(tools, want));
  if (want !== null && differences.includes('acl')) parts.push(describeAcl(tools, want.acl ?? []));
  return parts.join(' ');
}

/** Whether the token was computed while the target had this state. */
export const hasTargetState = (token: string, current: NodeRecord): boolean =>
  token.split(' ')[1] === getZnodeVersionKey(current);

/**
 * Identifies an update for "Write anyway": its znode at any data version, its source, and each of its warnings. The
 * result of copying single settings depends on the target, so this token describes the source's whole value instead.
 *
 * @returns Null if the step is no update.
 */
export function computeOverwriteToken(tools: TransferPlatformUtils, step: ZnodeStep): string | null {
  const { differences, want, findings, warnings = [] } = step;
  const current = asNodeRecord(step.target);
  if (step.action !== 'change' || want === null || current?.stat == null) return null;

  const parts = [ignoreDataVersion(getZnodeVersionKey(current))];
  if (differences.includes('data'))
    parts.push(DATA_PART + describeData(tools, findings.wholeSource ?? want).replace(' ', ':'));
  if (differences.includes('acl')) parts.push(`acl:${describeAcl(tools, want.acl ?? [])}`);

  const marks = (findings.values?.marked ?? []).map(({ key }) => hashNodeData(tools, encodeUtf8(key)));
  return OVERWRITE + [...parts, ...warnings, ...marks.map((hash) => `mark:${hash.slice(0, HASH_LENGTH)}`)].join(' ');
}

export const isOverwriteToken = (token: string | undefined): token is string => token?.startsWith(OVERWRITE) === true;

/** Whether the source is why a step no longer has this token. If both sides have changed, that may go unnoticed. */
export function hasOtherSource(tools: TransferPlatformUtils, step: ZnodeStep, token: string): boolean {
  const current = asNodeRecord(step.target);
  if (current === null)
    return token.startsWith('create') && (step.want === null || !token.includes(describeData(tools, step.want)));
  if (!isOverwriteToken(token)) return hasTargetState(token, current);

  const findData = (each: string | null) => each?.split(' ').find((part) => part.startsWith(DATA_PART));
  const shown = findData(token);
  const now = findData(computeOverwriteToken(tools, step));
  return step.source === null || (shown !== undefined && now !== undefined && shown !== now);
}
