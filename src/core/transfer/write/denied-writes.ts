/** Lets a plan or a dry run report the writes that the target's ACLs forbid. */

import { listAuthenticatedIdentities, type SessionIdentities } from '../../model/acl-rights.ts';
import { hasMaskedDigest, type Acl } from '../../model/acl.ts';
import { getRelativeParent, isInRelativeSubtree } from '../../model/relative-path.ts';
import { compareNodeRecords } from '../record.ts';
import { asNodeRecord, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { ZnodeEntryPair, ZnodePairStream } from '../walk/pairs.ts';
import { aclExposesData, getSessionPermissions, getStatedAcl } from './acl-rules.ts';
import { blocksWritesToChildren } from './plan-change.ts';
import {
  addWarnings,
  isCreate,
  isReported,
  refuseWrite,
  type CreateStep,
  type WriteRule,
  type ZnodeStep,
} from './step.ts';

export type WritePermission = 'create' | 'delete' | 'write' | 'admin';
/** Null if it is unknown. */
type KnownAcl = readonly Acl[] | null;

interface PredictorOptions {
  readonly session: SessionIdentities;
  readonly copiesAcls: boolean;
  /** Whether the policy changes existing znodes. */
  readonly overwrites: boolean;
  /** Whether no job follows on this session. */
  readonly isPreview: boolean;
  /** Asks the server whether it really denies the write to a znode. The path is relative to the target. */
  readonly isDenied: ((path: string, permission: WritePermission) => Promise<boolean>) | undefined;
}

export class DeniedWritePredictor {
  readonly #options: PredictorOptions;
  readonly #session: SessionIdentities;
  /** The ACLs that the parent of a missing or existing znode has during the job. */
  readonly #parentAcls = new WeakMap<ZnodeRecordOrSkippedEntry, readonly KnownAcl[]>();
  /** The new znodes whose substitute ACL forbids children. Any other ACL gets a temporary entry for them. */
  readonly #closedParents = new Set<string | null>();
  /** A preview without credentials, as for a pull request, shows the changes that a job with credentials would make. */
  readonly #onlyWarns: boolean;
  #skipsAclChecks = false;
  #hasProbed = false;

  constructor(options: PredictorOptions) {
    this.#options = options;
    this.#session = options.session;
    this.#onlyWarns = options.isPreview && listAuthenticatedIdentities(options.session).length === 0;
  }

  async *observe(pairs: ZnodePairStream, readRootParentAcl: () => Promise<KnownAcl>): ZnodePairStream {
    const ancestors: ZnodeEntryPair[] = [];
    for await (const batch of pairs) {
      for (const pair of batch) {
        while (!isInRelativeSubtree(pair.path, ancestors.at(-1)?.path ?? pair.path)) ancestors.pop();
        const parent = ancestors.at(-1);
        const entry = pair.b ?? pair.a;
        ancestors.push(pair);
        if (entry === null) continue;
        this.#detectSkipAcl(asNodeRecord(pair.b)?.acl ?? null);
        if (pair.path === '' && pair.b === null) {
          const acl = await readRootParentAcl();
          this.#detectSkipAcl(acl);
          this.#parentAcls.set(entry, [acl]);
        } else if (parent?.path === getRelativeParent(pair.path) && parent.b !== null)
          this.#parentAcls.set(entry, this.#listAcls(parent));
      }
      await this.#confirmFirstDenial(batch);
      yield batch;
    }
  }

  /** A server that allows one forbidden write does not check the ACLs for this session, so one probe decides for all. */
  async #confirmFirstDenial(pairs: readonly ZnodeEntryPair[]): Promise<void> {
    const { isDenied } = this.#options;
    if (isDenied === undefined || this.#hasProbed || this.#onlyWarns) return;

    for (const pair of pairs) {
      const permission = this.#findLikelyDenial(pair);
      if (permission === null) continue;

      this.#hasProbed = true;
      if (!(await isDenied(pair.path, permission))) this.#skipsAclChecks = true;
      return;
    }
  }

  /** Returns the missing permission for a write that the pair probably needs. The strategy has not decided yet. */
  #findLikelyDenial({ a, b }: ZnodeEntryPair): WritePermission | null {
    const source = asNodeRecord(a);
    const current = asNodeRecord(b);
    if (b === null) return source !== null && this.#isDeniedByParent(source, 'create') ? 'create' : null;
    if (current === null || !this.#options.overwrites) return null;
    if (a === null) return this.#isDeniedByParent(current, 'delete') ? 'delete' : null;
    if (source === null) return null;

    const lacksWrite = this.#denies(current.acl, 'write');
    const lacksAdmin = this.#options.copiesAcls && this.#denies(current.acl, 'admin');
    if (!lacksWrite && !lacksAdmin) return null;

    const { differences } = compareNodeRecords(source, current, { kinds: false, acl: lacksAdmin });
    if (lacksWrite && differences.includes('data')) return 'write';
    return differences.includes('acl') ? 'admin' : null;
  }

  /** Fails the writes that the server would deny. The real job never sends one that an earlier rule has skipped. */
  readonly rule: WriteRule = (step) => {
    if (isCreate(step)) return this.#checkCreate(step);
    if (!isReported(step) || step.target === null) return step;

    const missing = this.#findMissingPermission(step, step.target);
    return missing === null ? step : this.#deny(step, missing);
  };

  #checkCreate(step: CreateStep): ZnodeStep {
    const { path, want, newAcl } = step;
    if (this.#closedParents.has(getRelativeParent(path)) || this.#isDeniedByParent(want, 'create'))
      return this.#deny(step, 'create');

    if (step.reason === 'aclMasked' && this.#denies(newAcl.acl, 'create')) this.#closedParents.add(path);
    const isUnknown = this.#options.isPreview && this.#parentAcls.get(want)?.[0] === null;
    return isUnknown ? addWarnings(step, 'permissionUnknown') : step;
  }

  #deny(step: ZnodeStep, missing: WritePermission): ZnodeStep {
    if (this.#onlyWarns) return addWarnings(step, 'needsAuth');

    const object = missing === 'create' || missing === 'delete' ? 'its parent' : 'the znode';
    const message = `this session has no ${missing.toUpperCase()} permission on ${object}`;
    return refuseWrite(step, 'fail', { reason: 'NoAuth', message });
  }

  /**
   * A server that checks ACLs shows an ACL only to a session with READ or ADMIN, and its digest hashes only with ADMIN
   * (FinalRequestProcessor, getACL). One that has shown more runs with skipACL, and denies nothing.
   */
  #detectSkipAcl(shown: KnownAcl): void {
    if (shown === null || this.#skipsAclChecks) return;
    const { admin, read } = getSessionPermissions(shown, this.#session);
    const hasHashes = shown.some(({ id }) => id.scheme === 'digest') && !hasMaskedDigest(shown);
    this.#skipsAclChecks = admin === false && (read === false || hasHashes);
  }

  #isDeniedByParent(entry: ZnodeRecordOrSkippedEntry, permission: WritePermission): boolean {
    return this.#parentAcls.get(entry)?.every((acl) => this.#denies(acl, permission)) === true;
  }

  #listAcls({ a, b }: ZnodeEntryPair): KnownAcl[] {
    const current = asNodeRecord(b)?.acl ?? null;
    const wanted = this.#options.copiesAcls && this.#options.overwrites ? getStatedAcl(a) : null;
    return wanted === null || this.#denies(current, 'admin') ? [current] : [current, wanted];
  }

  #findMissingPermission(step: ZnodeStep, entry: ZnodeRecordOrSkippedEntry): WritePermission | null {
    const { action, differences, want } = step;
    if (action === 'remove') return this.#isDeniedByParent(entry, 'delete') ? 'delete' : null;

    const current = asNodeRecord(entry)?.acl ?? null;
    if (action !== 'change' || current === null) return null;

    const wanted = differences.includes('acl') ? (want?.acl ?? null) : null;
    const setsAclFirst = wanted !== null && (!differences.includes('data') || aclExposesData(current, wanted));
    if (setsAclFirst) return this.#denies(current, 'admin') ? 'admin' : null;
    return this.#denies(current, 'write') && !this.#canWriteUnderNewAcl(step, current, wanted) ? 'write' : null;
  }

  /** The job retries the data under the new ACL, unless that ACL must wait for the znode's children. */
  #canWriteUnderNewAcl({ target, want }: ZnodeStep, current: readonly Acl[], wanted: KnownAcl): boolean {
    if (wanted === null || this.#denies(current, 'admin') || this.#denies(wanted, 'write')) return false;

    const hasChildren = (asNodeRecord(target)?.stat?.numChildren ?? 0) + (want?.stat?.numChildren ?? 0) > 0;
    return !hasChildren || !blocksWritesToChildren(current, wanted, this.#session);
  }

  #denies(acl: KnownAcl, permission: WritePermission): boolean {
    // A server before 3.7 does not say whether the session is a superuser.
    if (acl === null || this.#session.reported === null || this.#skipsAclChecks) return false;
    // Only a session without ADMIN gets masked hashes.
    if (permission === 'admin' && hasMaskedDigest(acl)) return true;
    return getSessionPermissions(acl, this.#session)[permission] === false;
  }
}
