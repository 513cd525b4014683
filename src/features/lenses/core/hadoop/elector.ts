/** Reads elections of Hadoop's ActiveStandbyElector, which HDFS and YARN share. */

import type { LensFinding, LocalizedText } from '../../contract.ts';
import { sortBySequenceNumber } from '#core/model/znode-path.ts';
import { tryDecodePlainText } from '#core/values/charsets/unicode.ts';
import { parseProtobufFields } from '#core/values/readers/protobuf.ts';
import type { DisplayFieldPairs } from '../kit/fields.ts';
import type { LensReadResult } from '../kit/lens.ts';
import {
  renderLensTemplate,
  formatNameList,
  formatLocalizedDuration,
  type LensTemplateParams,
} from '../kit/phrases.ts';
import type { ZnodeLookupResult } from '../kit/reader.ts';
import {
  createLensQuestionAndAnswer,
  createLensFindingFactory,
  buildLensTable,
  createHighlightedCell,
} from '../kit/report.ts';
import type { LensTree, LensZnodeWithData } from '../kit/tree.ts';
import { HADOOP_FINDING_TEXTS } from './finding-texts.ts';
import { HADOOP_ELECTION_TABLE_TEXTS, HADOOP_DIAGNOSTIC_QUESTIONS, HADOOP_LABELS } from './texts.ts';

const LOCK_NAME = 'ActiveStandbyElectorLock';
const BREADCRUMB_NAME = 'ActiveBreadCrumb';
const MAX_ANSWERS = 5;
export const HADOOP_ELECTOR_NODE_NAMES = [LOCK_NAME, BREADCRUMB_NAME];

export const createHadoopFindings = createLensFindingFactory(HADOOP_FINDING_TEXTS);

/**
 * The kind of Hadoop daemon that is elected, and the names of the protobuf fields in its znodes. The first field is the
 * election's name, and the second is the candidate's ID.
 */
export interface HadoopElectionRole {
  readonly role: 'NameNode' | 'ResourceManager';
  readonly fields: readonly string[];
}

interface ElectorZnode extends LensZnodeWithData {
  readonly id: string;
  readonly address: string;
  readonly fields: DisplayFieldPairs;
}

export interface HadoopElection {
  readonly name: string;
  readonly path: string;
  readonly lock: ZnodeLookupResult<ElectorZnode>;
  readonly crumb: ZnodeLookupResult<ElectorZnode>;
  /**
   * Whether the new lock holder is still fencing the previous one. Until fencing has finished, the ActiveBreadCrumb
   * znode names the previous holder.
   */
  readonly isFencing: boolean;
  /** Whether the lock is a persistent znode, in which case no candidate can ever win the election. */
  readonly isPersistent: boolean;
}

/**
 * Decodes the protobuf fields of an ActiveStandbyElectorLock or ActiveBreadCrumb znode. Unknown fields from later
 * releases are labelled by number.
 */
export function decodeHadoopElectorFields(
  { data }: LensZnodeWithData,
  { fields }: HadoopElectionRole,
): DisplayFieldPairs {
  return (parseProtobufFields(data) ?? []).map(({ number, value }) => [
    fields[number - 1] ?? `#${number}`,
    typeof value === 'bigint' ? String(value) : (tryDecodePlainText(value) ?? `${value.length} B`),
  ]);
}

function parseElectorZnode(
  tree: LensTree,
  node: ZnodeLookupResult<LensZnodeWithData>,
  role: HadoopElectionRole,
): ZnodeLookupResult<ElectorZnode> {
  if (node == null) return node;
  const fields = decodeHadoopElectorFields(node, role);
  const valuesByName = new Map(fields);
  const [, id, host, port] = role.fields.map((name) => valuesByName.get(name));
  if (id !== undefined && role.fields.every((name) => valuesByName.has(name)))
    return { ...node, fields, id, address: host === undefined ? '' : `${host}:${port}` };
  tree.reader.malformed.add(node.path);
  return undefined;
}

async function readLock(election: LensTree): Promise<ZnodeLookupResult<LensZnodeWithData>> {
  const lock = await election.read(LOCK_NAME);
  if (lock !== null) return lock;
  // The lock znode is missing, which can be temporary during a failover. Wait for it only if the election znode has no
  // unknown children. Unknown children belong to Curator's elector or to another application, and then no lock will
  // appear.
  if (!(await election.listChildren(''))?.every((name) => name === LOCK_NAME || name === BREADCRUMB_NAME)) return null;
  return election.readLeader(LOCK_NAME, (path) => election.read(path));
}

/** Reads the elections with the given names, which are children of the tree's root. */
export function readHadoopElections(
  tree: LensTree,
  names: readonly string[] | undefined,
  role: HadoopElectionRole,
): Promise<HadoopElection[]> {
  return tree.mapConcurrently(names, async (name) => {
    // The winner of an election writes the lock znode first and the ActiveBreadCrumb znode second. Read them in the
    // same order, so that a finished takeover is not reported as still in progress.
    const stored = parseElectorZnode(tree, await readLock(tree.decisive.subtree(name)), role);
    const lock = stored === null && tree.live === undefined ? undefined : stored;
    const breadcrumb = parseElectorZnode(tree, await tree.read(`${name}/${BREADCRUMB_NAME}`), role);
    const isPersistent = lock?.session === null;
    return {
      name,
      path: tree.path(name),
      crumb: breadcrumb,
      isPersistent,
      isFencing:
        !isPersistent &&
        lock != null &&
        breadcrumb != null &&
        formatElectorZnode(lock) !== formatElectorZnode(breadcrumb),
      lock: lock === null && role.role === 'ResourceManager' ? await readLatchLeader(tree.subtree(name)) : lock,
    };
  });
}

/**
 * Reads the leader of a Curator LeaderLatch. ResourceManagers use a latch if curator-leader-elector.enabled is set, and
 * store their IDs as its znode data.
 */
async function readLatchLeader(tree: LensTree): Promise<ZnodeLookupResult<ElectorZnode>> {
  const names = await tree.listChildren('');
  const [first] = sortBySequenceNumber(names?.filter((name) => name.includes('latch-')) ?? []);
  const node = first === undefined ? names && null : await tree.read(first);
  return node && { ...node, id: node.text, address: '', fields: [] };
}

/**
 * Examines the first three election znodes to decide whether Hadoop created them.
 *
 * @returns True if any of them contains Hadoop's data. False if all of them are empty or unreadable. Null if one
 *   contains data from another product, or if there are no elections.
 */
export async function checkElectionsBelongToHadoop(
  tree: LensTree,
  names: readonly string[],
  role: HadoopElectionRole,
): Promise<boolean | null> {
  const elections = await readHadoopElections(tree, names.slice(0, 3), role);
  if (elections.some(({ lock, crumb: breadcrumb }) => lock ?? breadcrumb)) return true;
  for (const { path } of elections) {
    const children = (await tree.listChildren(path)) ?? [];
    if (children.some((name) => !tree.reader.denied.has(`${path}/${name}`))) return null;
  }
  return elections.length === 0 ? null : false;
}

function formatElectorZnode({ id, address }: ElectorZnode): string {
  return address === '' ? id : `${id} (${address})`;
}

/** Returns the template parameters for a finding about this election. */
export function getHadoopElectionTemplateParams({ lock, crumb: breadcrumb }: HadoopElection): LensTemplateParams {
  return {
    winner: lock ? formatElectorZnode(lock) : '',
    last: breadcrumb ? formatElectorZnode(breadcrumb) : renderLensTemplate(HADOOP_LABELS.unknown),
  };
}

export function findPersistentElectionLocks(elections: readonly HadoopElection[]): LensFinding[] {
  const locks = elections.flatMap(({ name, lock, isPersistent }) =>
    isPersistent && lock ? [{ name, path: lock.path }] : [],
  );
  return createHadoopFindings('persistentLock', locks);
}

/**
 * Describes the active daemon of an election. Returns undefined (unknown) if there is no valid lock. A missing lock
 * does not prove that no daemon is active: a NameNode can stay active after its failover controller (ZKFC) has stopped.
 */
function describeActive({ lock, isFencing, isPersistent }: HadoopElection): LocalizedText | undefined {
  if (lock == null || isPersistent) return undefined;
  return renderLensTemplate(isFencing ? HADOOP_LABELS.takingOver : HADOOP_LABELS.since, {
    who: formatElectorZnode(lock),
    age: formatLocalizedDuration(lock.ageMs),
  });
}

function describeElections(elections: readonly HadoopElection[], { role }: HadoopElectionRole): LocalizedText | null {
  const vacant = elections.filter(({ lock, isPersistent }) => lock === null || isPersistent);
  if (vacant.length > 0)
    return renderLensTemplate(HADOOP_LABELS.vacant, { names: formatNameList(vacant.map(({ name }) => name)) });
  const changing = elections.filter(({ isFencing }) => isFencing);
  if (changing.length > 0)
    return renderLensTemplate(HADOOP_LABELS.failingOver, {
      names: formatNameList(changing.map(({ name }) => name)),
    });
  const held = elections.flatMap(({ lock }) => lock ?? []);
  return held[0] === undefined
    ? null
    : renderLensTemplate(HADOOP_LABELS.active, { role, n: held.length, id: held[0].id });
}

/**
 * Builds the parts of the report that are the same for the HDFS and YARN lenses: the headline, the questions with their
 * answers, and the table of elections.
 */
export function summarizeHadoopElections(
  elections: readonly HadoopElection[],
  role: HadoopElectionRole,
): Omit<LensReadResult, 'findings'> {
  return {
    headline: describeElections(elections, role),
    answers: elections.slice(0, MAX_ANSWERS).map((election) => ({
      ...createLensQuestionAndAnswer(HADOOP_DIAGNOSTIC_QUESTIONS.active, describeActive(election), election.lock?.path),
      question: renderLensTemplate(HADOOP_DIAGNOSTIC_QUESTIONS.active, { name: election.name }),
    })),
    tables: [
      buildLensTable(
        HADOOP_ELECTION_TABLE_TEXTS,
        elections,
        ({ name, path, lock, crumb: breadcrumb, isFencing, isPersistent }) => ({
          path: lock?.path ?? path,
          session: lock?.session,
          fields: (lock ?? breadcrumb)?.fields ?? [],
          cells: {
            name,
            holder:
              lock === null || isPersistent
                ? createHighlightedCell('error', HADOOP_LABELS.none)
                : lock && createHighlightedCell(isFencing ? 'warning' : 'leader', lock.id),
            address: lock?.address,
            lastActive: breadcrumb?.id,
            ageMs: lock?.ageMs,
          },
        }),
      ),
    ],
  };
}
