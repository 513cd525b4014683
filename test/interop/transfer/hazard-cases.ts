/** One job for each kind in the table of hazards that can refuse a script. A new kind does not compile without one. */

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { RefusingHazardKind } from '#core/model/hazards.ts';
import { createFolder } from '../../sim/review/command-line.ts';
import { at, create, FOREIGN, MIRROR, numbered, OVERWRITE, PRIVATE, set, world } from './script-support.ts';

/** A job that writes to `b`, from the znode `a` or from a folder. */
export interface HazardJob {
  readonly folder?: string;
  readonly mirrors?: true;
  readonly inheritsAcl?: true;
  /** Set if the job is instead the deletion of `b`. */
  readonly deletes?: true;
}

export interface HazardCase {
  readonly arrange: () => Promise<HazardJob>;
  /** The znode that only the accepted job writes or deletes. */
  readonly path: string;
  /** The exit code of the accepted job, if it is not 0. */
  readonly code?: number;
  /** Why the rows that a review selects by itself may include that write. */
  readonly window?: string;
}

const TABLE = 'metadata format version: 1\n';
const KEPT = { 'b/x': '', 'b/y': '', 'b/z': '' };
const KEPT_FILES = { x: '', y: '', z: '' };

function createCheckout(files: Record<string, string>): string {
  const folder = createFolder(world.home, files);
  mkdirSync(join(folder, '.git'));
  return folder;
}

/** These kinds need more than a prepared tree, and have tests of their own. */
type SeparatelyTestedKind =
  | 'sourceChanged' // unproved-results.test.ts
  | 'nestsExport' // export-subtree.test.ts
  | 'addsReader' // added-readers.test.ts
  | 'backupGaps' // backup/incomplete.test.ts
  | 'incompleteBackup' // backup/incomplete.test.ts
  | 'bypassesFormat' // unencoded-values.test.ts
  | 'emptyInput' // cli/messages.test.ts
  | 'writesIgnoredField' // saved-plans.test.ts
  | 'replacesSecret'; // redaction.test.ts
export type ArrangedHazardKind = Exclude<RefusingHazardKind, SeparatelyTestedKind>;

export const HAZARD_CASES: Readonly<Record<ArrangedHazardKind, HazardCase>> = {
  widensAccess: {
    path: 'b',
    async arrange() {
      await create({ a: 'new' });
      await create({ b: 'old' }, PRIVATE);
      return {};
    },
  },
  opensParent: {
    path: 'b/new',
    window: "The review gives the znode its parent's ACL instead.",
    async arrange() {
      await create({ a: '', 'a/new': 'value' });
      await create({ b: '', 'b/old': '' }, PRIVATE);
      return {};
    },
  },
  publishesValue: {
    path: 'b',
    async arrange() {
      await create({ a: 'hunter2' }, PRIVATE);
      await create({ b: 'old' });
      return { inheritsAcl: true };
    },
  },
  substituteAcl: {
    path: 'b',
    // The copy lacks its source's ACL, so the job is incomplete.
    code: 1,
    async arrange() {
      await create({ a: 'value' }, `${FOREIGN},world:anyone:r`);
      return {};
    },
  },
  strayFile: {
    path: 'b/token',
    async arrange() {
      await create({ b: '' });
      return { folder: createCheckout({ '.gitignore': 'token\n', token: 's3cr3t', port: '80' }) };
    },
  },
  brokenSyntax: {
    path: 'b/application.yml',
    async arrange() {
      await create({ b: '', 'b/application.yml': 'timeout-ms: 500\n' });
      return { folder: createCheckout({ 'application.yml': 'timeout-ms: [oops\n', port: '80' }) };
    },
  },
  exposesValue: {
    path: 'b/db-password',
    async arrange() {
      await create({ b: '', ...KEPT });
      await create({ 'b/password': 'hunter2' }, PRIVATE);
      return { folder: createCheckout({ ...KEPT_FILES, 'db-password': 'hunter2' }), mirrors: true };
    },
  },
  unequalTableVersions: {
    path: 'b/metadata',
    window: 'The review names the table in a warning. It cannot leave out one of the two znodes of a table.',
    async arrange() {
      for (const side of ['a', 'b']) {
        const replica = { [`${side}/replicas/r1`]: '', [`${side}/replicas/r1/metadata_version`]: '0' };
        await create({ [side]: '', [`${side}/metadata`]: TABLE + side, [`${side}/replicas`]: '', ...replica });
      }
      await set('b/metadata', `${TABLE}altered`);
      return {};
    },
  },
  deletesMost: {
    path: 'b/y',
    async arrange() {
      await create({ b: '', ...KEPT });
      return { folder: createCheckout({ x: '' }), mirrors: true };
    },
  },
  hiddenAcl: {
    path: 'b/old',
    async arrange() {
      await create({ b: '', ...KEPT });
      await create({ 'b/old': 'value' }, `${FOREIGN},world:anyone:r`);
      return { folder: createCheckout(KEPT_FILES), mirrors: true };
    },
  },
  largeValues: {
    path: 'b/n0',
    window: 'The dialog itself asks before it enables its button.',
    async arrange() {
      const values = Object.entries(numbered(5, 'x'.repeat(900_000))).map(([name, data]) => [`b/${name}`, data]);
      await create({ b: '', ...(Object.fromEntries(values) as Record<string, string>) });
      return { deletes: true };
    },
  },
  writeFails: {
    path: 'b/open',
    code: 1,
    window: 'The user selects the rows, and a selection that fits is one transaction.',
    async arrange() {
      await create({ b: '', 'b/open': 'old' });
      await create({ 'b/locked': 'old' }, 'world:anyone:r');
      return { folder: createCheckout({ locked: 'new', open: 'new' }) };
    },
  },
};

export function toCommand({ folder, mirrors, inheritsAcl, deletes }: HazardJob, flags: readonly string[]): string[] {
  if (deletes) return ['delete', ...at('/b'), '--recursive', '--yes', ...flags];
  const source = folder === undefined ? ['copy', ...at('/a')] : ['import', folder];
  return [
    ...source,
    ...at('/b'),
    ...(mirrors ? MIRROR : OVERWRITE),
    ...(inheritsAcl ? ['--inherit-acl'] : []),
    ...flags,
  ];
}

/** `skip_prompt` confirms the job itself, but unlike `--yes` accepts no hazard. */
export function toConsoleLine(
  { folder, mirrors, inheritsAcl, deletes }: HazardJob,
  flags: readonly string[],
): string[] {
  // The console has no --ignore-field.
  const known = flags.filter((flag) => flag !== '--accept-ignored-fields');
  const options = [...(inheritsAcl ? ['--inherit-acl'] : []), ...known].join(' ');
  const sides = `${folder === undefined ? `${world.root}/a` : `'json://${folder}'`} ${world.root}/b`;
  const copy = mirrors ? `mirror ${options} ${sides} skip_prompt=true` : `cp -r -f --yes ${options} ${sides}`;
  return ['sh', world.address, '-c', deletes ? `deleteall --yes ${options} ${world.root}/b` : copy];
}
