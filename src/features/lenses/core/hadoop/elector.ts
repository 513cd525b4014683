/** Reads elections of Hadoop's ActiveStandbyElector, which HDFS and YARN share. */

import type { LensFinding, Phrase } from '../../contract.ts';
import { inSequence } from '../../../../core/model/zpath.ts';
import { plainText } from '../../../../core/values/charsets/unicode.ts';
import { protobufFields } from '../../../../core/values/readers/protobuf.ts';
import type { Fields } from '../kit/fields.ts';
import type { Reading } from '../kit/lens.ts';
import { say, some, span, type Facts } from '../kit/phrases.ts';
import type { Seen } from '../kit/reader.ts';
import { answerTo, findingsBy, tableOf, toned } from '../kit/report.ts';
import type { Tree, ZNode } from '../kit/tree.ts';
import { FINDINGS } from './finding-texts.ts';
import { ELECTIONS, QUESTIONS, WORDS } from './texts.ts';

const LOCK = 'ActiveStandbyElectorLock';
const CRUMB = 'ActiveBreadCrumb';
const ANSWERED_MAX = 5;
export const ELECTOR_NAMES = [LOCK, CRUMB];

export const finding = findingsBy(FINDINGS);

/**
 * The kind of daemon that is elected, and the names of its protobuf fields starting at number 1. The first two are the
 * election's name and the candidate's ID.
 */
export interface Role {
  readonly role: 'NameNode' | 'ResourceManager';
  readonly fields: readonly string[];
}

interface Claim extends ZNode {
  readonly id: string;
  readonly address: string;
  readonly fields: Fields;
}

export interface Election {
  readonly name: string;
  readonly path: string;
  readonly lock: Seen<Claim>;
  readonly crumb: Seen<Claim>;
  /**
   * Whether the breadcrumb still names the previous holder. The winner replaces it after fencing, and then becomes
   * active.
   */
  readonly isFencing: boolean;
  /** Whether the lock is a persistent znode, in which case no candidate can ever win the election. */
  readonly isPersistent: boolean;
}

/** Decodes the protobuf fields of a lock or breadcrumb. Unknown fields from later releases are labelled by number. */
export function fieldsIn({ data }: ZNode, { fields }: Role): Fields {
  return (protobufFields(data) ?? []).map(({ number, value }) => [
    fields[number - 1] ?? `#${number}`,
    typeof value === 'bigint' ? String(value) : (plainText(value) ?? `${value.length} B`),
  ]);
}

function claimOf(tree: Tree, node: Seen<ZNode>, role: Role): Seen<Claim> {
  if (node == null) return node;
  const fields = fieldsIn(node, role);
  const said = new Map(fields);
  const [, id, host, port] = role.fields.map((name) => said.get(name));
  if (id !== undefined && role.fields.every((name) => said.has(name)))
    return { ...node, fields, id, address: host === undefined ? '' : `${host}:${port}` };
  tree.reader.malformed.add(node.path);
  return undefined;
}

async function readLock(election: Tree): Promise<Seen<ZNode>> {
  const lock = await election.read(LOCK);
  if (lock !== null) return lock;
  // With other children, this is Curator's elector or not Hadoop at all, and no lock will appear.
  if (!(await election.names(''))?.every((name) => name === LOCK || name === CRUMB)) return null;
  return election.readLeader(LOCK, (path) => election.read(path));
}

/** Reads the elections with the given names, which are children of the tree's root. */
export function readElections(tree: Tree, names: readonly string[] | undefined, role: Role): Promise<Election[]> {
  return tree.each(names, async (name) => {
    // The winner writes the lock before the breadcrumb. Reading them in the same order ensures that a finished takeover
    // is not reported as in progress.
    const stored = claimOf(tree, await readLock(tree.at(name)), role);
    const lock = stored === null && tree.live === undefined ? undefined : stored;
    const crumb = claimOf(tree, await tree.read(`${name}/${CRUMB}`), role);
    const isPersistent = lock?.session === null;
    return {
      name,
      path: tree.path(name),
      crumb,
      isPersistent,
      isFencing: !isPersistent && lock != null && crumb != null && formatClaim(lock) !== formatClaim(crumb),
      lock: lock === null && role.role === 'ResourceManager' ? await firstOfLatch(tree.at(name)) : lock,
    };
  });
}

/** With curator-leader-elector.enabled, ResourceManagers use a LeaderLatch whose values are their ids. */
async function firstOfLatch(tree: Tree): Promise<Seen<Claim>> {
  const names = await tree.names('');
  const [first] = inSequence(names?.filter((name) => name.includes('latch-')) ?? []);
  const node = first === undefined ? names && null : await tree.read(first);
  return node && { ...node, id: node.text, address: '', fields: [] };
}

/**
 * Returns true if one of the first three elections holds a Hadoop value, false if they are all empty or unreadable, and
 * null if one holds other data or there are none.
 */
export async function isConfirmed(tree: Tree, names: readonly string[], role: Role): Promise<boolean | null> {
  const elections = await readElections(tree, names.slice(0, 3), role);
  if (elections.some(({ lock, crumb }) => lock ?? crumb)) return true;
  for (const { path } of elections) {
    const children = (await tree.names(path)) ?? [];
    if (children.some((name) => !tree.reader.denied.has(`${path}/${name}`))) return null;
  }
  return elections.length === 0 ? null : false;
}

function formatClaim({ id, address }: Claim): string {
  return address === '' ? id : `${id} (${address})`;
}

/** Returns the template parameters for a finding about this election. */
export function describeElection({ lock, crumb }: Election): Facts {
  return { winner: lock ? formatClaim(lock) : '', last: crumb ? formatClaim(crumb) : say(WORDS.unknown) };
}

export function findPersistentLocks(elections: readonly Election[]): LensFinding[] {
  const locks = elections.flatMap(({ name, lock, isPersistent }) =>
    isPersistent && lock ? [{ name, path: lock.path }] : [],
  );
  return finding('persistentLock', locks);
}

/** An election without a lock does not show who is active: a NameNode stays active when its ZKFC stops. */
function describeActive({ lock, isFencing, isPersistent }: Election): Phrase | undefined {
  if (lock == null || isPersistent) return undefined;
  return say(isFencing ? WORDS.takingOver : WORDS.since, { who: formatClaim(lock), age: span(lock.ageMs) });
}

function describeElections(elections: readonly Election[], { role }: Role): Phrase | null {
  const vacant = elections.filter(({ lock, isPersistent }) => lock === null || isPersistent);
  if (vacant.length > 0) return say(WORDS.vacant, { names: some(vacant.map(({ name }) => name)) });
  const changing = elections.filter(({ isFencing }) => isFencing);
  if (changing.length > 0) return say(WORDS.failingOver, { names: some(changing.map(({ name }) => name)) });
  const held = elections.flatMap(({ lock }) => lock ?? []);
  return held[0] === undefined ? null : say(WORDS.active, { role, n: held.length, id: held[0].id });
}

/** Builds the headline, answers and table that the HDFS and YARN lenses share. */
export function summarizeElections(elections: readonly Election[], role: Role): Omit<Reading, 'findings'> {
  return {
    headline: describeElections(elections, role),
    answers: elections.slice(0, ANSWERED_MAX).map((election) => ({
      ...answerTo(QUESTIONS.active, describeActive(election), election.lock?.path),
      question: say(QUESTIONS.active, { name: election.name }),
    })),
    tables: [
      tableOf(ELECTIONS, elections, ({ name, path, lock, crumb, isFencing, isPersistent }) => ({
        path: lock?.path ?? path,
        session: lock?.session,
        fields: (lock ?? crumb)?.fields ?? [],
        cells: {
          name,
          holder:
            lock === null || isPersistent
              ? toned('wrong', WORDS.none)
              : lock && toned(isFencing ? 'risky' : 'leads', lock.id),
          address: lock?.address,
          lastActive: crumb?.id,
          ageMs: lock?.ageMs,
        },
      })),
    ],
  };
}
