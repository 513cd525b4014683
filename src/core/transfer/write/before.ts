/** Images of nodes before a job touches them. */

import type { Stat } from '../../model/stat.ts';
import { formatId } from '../../model/zxid.ts';
import type { BeforeImage } from '../api.ts';
import type { TransferTools } from '../ports.ts';
import { aclPrint, dataPrint } from '../prints.ts';
import type { NodeRecord } from '../record.ts';
import type { WriteStep } from './plan.ts';
import { buildCreatedStat, type Act } from './step.ts';

/** The images that an act calls for; none for a creation. @param path absolute, without the chroot @param again see BeforeImage */
export function imagesFor(tools: TransferTools, path: string, act: Act, now: NodeRecord, again = false): BeforeImage[] {
  const { data, acl, aclMasked, kind, ttlMs, stat } = now;
  if (stat === null || act.kind === 'create') return [];
  const image = (action: BeforeImage['action'], after: string | null): BeforeImage => ({
    path,
    action,
    data,
    acl,
    aclMasked,
    kind,
    ttlMs,
    stat,
    after,
    ...(again ? { again } : {}),
  });
  if (act.kind === 'remove') return [image('delete', null)];
  const out: BeforeImage[] = [];
  if (act.data !== null) out.push(image('setData', dataPrint(tools, act.data.value)));
  if (act.acl !== null) out.push(image('setAcl', aclPrint(tools, act.acl.value)));
  return out;
}

/** The entry that lets undo delete a new znode. @param stat null if it is unknown whether the create was applied */
export function creationImage(tools: TransferTools, path: string, want: NodeRecord, stat: Stat | null): BeforeImage {
  const { data, acl, kind, ttlMs } = want;
  const image = { path, action: 'create', data: null, acl, aclMasked: false, kind, ttlMs } as const;
  return { ...image, stat: stat ?? buildCreatedStat(0n), after: dataPrint(tools, data) };
}

/** The entry for a znode that is deleted unread, so that undo reports it instead of claiming success. */
export function unreadableImage(path: string, { kind, stat }: NodeRecord): BeforeImage {
  const image = { path, action: 'delete', data: null, acl: null, aclMasked: true, kind, ttlMs: null } as const;
  return { ...image, stat: stat ?? buildCreatedStat(0n), after: 'unreadable' };
}

/**
 * The images for a write that is sent again after a conflict or a lost reply. Data or an ACL whose version has not
 * moved is skipped: its first image is still right, and the znode may show an intermediate state of the job's own.
 */
export function retryImagesFor(tools: TransferTools, step: WriteStep, act: Act, now: NodeRecord): BeforeImage[] {
  const planned = step.act;
  const images = imagesFor(tools, step.path, act, now, true);
  if (planned.kind === 'create' || (step.czxid !== null && step.czxid !== now.stat?.czxid)) return images;
  if (planned.kind === 'remove') return step.imaged === stateKey(now) ? [] : images;
  return images.filter(({ action, stat }) =>
    action === 'setData' ? planned.data?.version !== stat.version : planned.acl?.aversion !== stat.aversion,
  );
}

/** Tells one state of a node from another. */
export function stateKey({ stat }: NodeRecord): string {
  return stat === null ? '' : `${formatId(stat.czxid)}:${stat.version}:${stat.aversion}`;
}
