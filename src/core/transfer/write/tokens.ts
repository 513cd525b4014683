/** Identifies a step by the state of its target, and by the data, ACL and mode that it writes. A token holds no value. */

import type { Acl } from '../../model/acl.ts';
import { needsExplicitSelection } from '../../model/hazards.ts';
import { hashAcl, hashNodeData } from '../hashes.ts';
import type { TransferPlatformUtils } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import { getZnodeVersionKey } from './before-images.ts';
import type { ZnodeStep } from './step.ts';

const HASH_LENGTH = 16;

/** The hash treats null like empty data, so the length distinguishes them. */
const describeData = (tools: TransferPlatformUtils, { data }: NodeRecord): string =>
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
