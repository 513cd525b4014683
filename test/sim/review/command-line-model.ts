/**
 * The review's model for the command line. A scenario edits and renames a random tree, and imports it from a folder or
 * copies it, with exclusions, failing writes and interruptions. A superuser checks the result.
 */

import { utimesSync } from 'node:fs';
import { expect } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { getRelativeParent, isInRelativeSubtree, toAbsolutePath } from '#core/model/relative-path.ts';
import type { JobNodeResult } from '#core/transfer/api.ts';
import { parseAclList, RandomScenarioGenerator } from '../undo/choices.ts';
import { createFolder, runCommand } from './command-line.ts';
import { ACLS, ignoreKeeperError, OWNED_ACLS, PATHS, readTree, toDigestId, type Tree } from './model.ts';

export interface CommandLineWorld {
  readonly superuser: ZooKeeper;
  readonly address: string;
  readonly home: string;
}

const OPERATOR = toDigestId('operator:one');
const MAX_REQUEST_BYTES = 8_192;
const WRITES = ['create', 'change', 'remove'];

const listGrantees = (acl: string, permission: string): string[] =>
  acl
    .split(',')
    .filter((entry) => entry.split(':').at(-1)?.includes(permission))
    .map((entry) => entry.replace(/:\w*$/, ''));
const grants = (acl: string, permission: string, id = OPERATOR): boolean =>
  listGrantees(acl, permission).some((each) => each === id || each === 'world:anyone');

const parseItems = (out: string): JobNodeResult[] =>
  out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as JobNodeResult & { type: string })
    .filter(({ type }) => type === 'item');
const listActions = (items: readonly JobNodeResult[], actions: readonly string[]): string[] =>
  items
    .filter(({ action }) => actions.includes(action))
    .map(({ action, path }) => `${action} ${path}`)
    .sort();

function listChanges(before: Tree, after: Tree): string[] {
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((path) => JSON.stringify(before.get(path)) !== JSON.stringify(after.get(path)))
    .map((path) => `${!before.has(path) ? 'create' : after.has(path) ? 'change' : 'remove'} ${path}`)
    .sort();
}

async function createTree({ superuser }: CommandLineWorld, root: string, tree: Tree): Promise<Tree> {
  for (const [path, { data, acl }] of tree)
    await superuser
      .create(toAbsolutePath(root, path), encodeUtf8(data ?? ''), { acl: parseAclList(acl) })
      .catch(ignoreKeeperError);
  return readTree(superuser, root);
}

function editTree(choices: RandomScenarioGenerator, tree: Tree, acls: readonly string[]): Tree {
  const [renamed = '', deleted = ''] = [0, 1].map(() => choices.pick(PATHS.slice(1)));
  const edited = new Map([
    ['', tree.get('')!],
    ['kept', tree.get('kept')!],
  ]);
  for (const [path, { data, acl }] of tree) {
    if (edited.has(path) || isInRelativeSubtree(path, deleted)) continue;
    edited.set(isInRelativeSubtree(path, renamed) ? path.replace(renamed, `${renamed}2`) : path, {
      data: choices.chance(25) ? `edited ${path}` : data,
      acl: choices.chance(15) ? choices.pick(acls) : acl,
    });
  }
  return edited.set('new', { data: choices.chance(15) ? 'x'.repeat(MAX_REQUEST_BYTES) : 'new', acl: OWNED_ACLS[0]! });
}

/** An operator's folder has no files for the subtrees that the operator cannot read. */
function toFiles(tree: Tree, original: Tree): Record<string, string> {
  const hidden = [...original].filter(([, { acl }]) => !grants(acl, 'r')).map(([path]) => path);
  const visible = [...tree].filter(
    ([path]) => !hidden.some((root) => isInRelativeSubtree(path.replace('2', ''), root)),
  );
  const isParent = (path: string): boolean =>
    visible.some(([each]) => each !== path && isInRelativeSubtree(each, path));
  return Object.fromEntries(
    visible.map(([path, { data }]) => [isParent(path) ? `${path}/zknode.data` : path, data ?? '']),
  );
}

/**
 * @param stated The source, if it has ACLs.
 * @param isExtra Selects the znodes that the job would delete. A value is also recognised beside its former znode.
 */
function checkReaders(before: Tree, after: Tree, stated: Tree | null, isExtra = (_path: string) => true): void {
  for (const [path, { data, acl }] of after) {
    if (before.has(path) || stated?.get(path)?.acl === acl) continue;
    const [, renamed] =
      [...before].find(
        ([old, each]) => each.data === data && (isExtra(old) || getRelativeParent(old) === getRelativeParent(path)),
      ) ?? [];
    const original = stated?.get(path) ?? renamed;
    const gained = listGrantees(acl, 'r').filter((id) => !grants(original?.acl ?? acl, 'r', id));
    expect(gained, `the new readers of ${path}`).toEqual([]);
  }
}

async function runScenario(world: CommandLineWorld, seed: number): Promise<string[]> {
  const { superuser, address, home } = world;
  const choices = new RandomScenarioGenerator(seed);
  const acls = seed % 2 === 0 ? [...OWNED_ACLS, `${OPERATOR}:cdrwa`] : ACLS;
  const source = `/source-${seed}`;
  const target = `/target-${seed}`;
  const paths = [...PATHS.filter((path) => path === '' || choices.chance(90)), 'kept'];
  const pickAcl = (path: string): string => (path === '' || path === 'kept' ? OWNED_ACLS[0]! : choices.pick(acls));
  const before = await createTree(
    world,
    target,
    new Map(paths.map((path) => [path, { data: `value of /${path}`, acl: pickAcl(path) }])),
  );
  const edited = editTree(choices, before, acls);
  const stated = choices.chance(40) ? await createTree(world, source, edited) : null;
  const excluded = choices.chance(35) ? choices.pick(PATHS.slice(1)) : null;
  const command = [
    ...(stated === null ? ['import', createFolder(home, toFiles(edited, before))] : ['copy', address, source]),
    ...[address, target, '--policy', 'overwrite', '--json', '--jute-maxbuffer', `${MAX_REQUEST_BYTES}`],
    ...(choices.chance(80) ? ['--remove-extra', '--yes'] : []),
    ...(excluded === null ? [] : ['--exclude', `/${excluded}`]),
  ];
  const isExtra = (path: string): boolean =>
    command.includes('--remove-extra') && (excluded === null || !isInRelativeSubtree(path, excluded));
  const verdict = await runCommand(home, [...command, '--dry-run']);
  if (verdict.err.includes('would be refused'))
    expect(await runCommand(home, command), 'a job with a hazard').toMatchObject({ code: 2, writes: 0 });

  command.push('--keep-going');
  let preview = await runCommand(home, [...command, '--dry-run']);
  if (preview.err.includes('would be refused')) {
    expect(await runCommand(home, command), 'a job that widens access').toMatchObject({ code: 2, writes: 0 });
    // The option also accepts the substitute of a hidden ACL, which may add a reader.
    if (acls === ACLS) return ['AclNotAccepted'];

    command.push('--accept-acl');
    preview = await runCommand(home, [...command, '--dry-run']);
  }
  const planned = parseItems(preview.out);
  const seen = planned.flatMap(({ action, reason }) => [action, `${reason}`]);
  if (command.includes('--accept-acl')) seen.push('AclNotAccepted');
  const interruptAt = choices.pick([0, 0, 1, 2, 4]);
  // Without a rate limit, the job is one transaction if it fits.
  let result = await runCommand(home, [...command, ...(interruptAt > 0 ? ['--rate', '200'] : [])], { interruptAt });
  if (result.code === 130) {
    const flag = choices.pick(['--resume', '--restart']);
    checkReaders(before, await readTree(superuser, target), stated, isExtra);
    const changesInput = stated === null && choices.chance(40);
    if (changesInput) utimesSync(command[1]!, 1, 1);
    result = await runCommand(home, [...command, flag]);
    seen.push(changesInput ? 'changed input' : flag);
  } else {
    expect(listActions(parseItems(result.out), ['fail']), 'the failures').toEqual(listActions(planned, ['fail']));
    expect([preview.writes, result.code], result.err).toEqual([0, preview.code]);
  }
  const after = await readTree(superuser, target);
  const changes = listChanges(before, after);
  expect(changes, 'the result of the dry run').toEqual(listActions(planned, WRITES));
  checkReaders(before, after, stated, isExtra);
  const changed = changes.map((each) => each.slice(each.indexOf(' ') + 1));
  if (excluded !== null) expect(changed.filter((path) => isInRelativeSubtree(path, excluded))).toEqual([]);
  if (planned.some(({ action, path }) => action === 'fail' && edited.has(path)))
    expect(listActions(planned, ['remove']), 'the deletions after a failure').toEqual([]);
  return changes.length > 0 && (await checkUndo(world, [result.undo, result.earlierUndo], target, before, changed))
    ? [...seen, 'restored']
    : seen;
}

/** Returns whether the whole tree was restored. */
async function checkUndo(
  { home, superuser }: CommandLineWorld,
  commands: readonly (readonly string[])[],
  target: string,
  before: Tree,
  changed: readonly string[],
): Promise<boolean> {
  const after = await readTree(superuser, target);
  const undo = { code: 0, out: '' };
  for (const command of commands.filter(({ length }) => length > 0)) {
    const { code, out } = await runCommand(home, [...command, '--json']);
    Object.assign(undo, { code: undo.code || code, out: undo.out + out });
  }
  const restored = await readTree(superuser, target);
  checkReaders(after, restored, before);
  // Without ADMIN, the operator can neither read the hashes of a deleted znode nor set an ACL back.
  const lacksAdmin = changed.some((path) => {
    const old = before.get(path)?.acl;
    const now = after.get(path)?.acl;
    return old !== undefined && old !== now && !grants(now ?? old, 'a');
  });
  const skipped =
    lacksAdmin && undo.code === 1
      ? parseItems(undo.out).filter(({ action, reason }) => ['leave', 'fail'].includes(action) || reason !== null)
      : [];
  const unreported = listChanges(before, restored).filter(
    (each) => !skipped.some(({ path }) => isInRelativeSubtree(each.slice(each.indexOf(' ') + 1), path)),
  );
  expect(unreported, undo.out).toEqual([]);
  return skipped.length === 0;
}

/** Runs one scenario, and returns the situations that it has covered. */
export const runCommandLineScenario = (world: CommandLineWorld, seed: number): Promise<string[]> =>
  runScenario(world, seed).catch((error: unknown) => {
    throw new Error(`seed ${seed} failed: ${String(error)}`, { cause: error });
  });
