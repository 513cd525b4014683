/** Reads elections of Hadoop's ActiveStandbyElector, which HDFS and YARN share. */

import type { LensAnswer, LensFinding, LensTable, Phrase } from '../../contract/lenses.ts';
import { inSequence } from '../../model/zpath.ts';
import { plainText } from '../../values/charsets/unicode.ts';
import { protobufFields } from '../../values/readers/protobuf.ts';
import type { Fields } from '../kit/fields.ts';
import { say, some, span } from '../kit/phrases.ts';
import type { Seen } from '../kit/reader.ts';
import { answerTo, findingsBy, NONE, tableOf, toned } from '../kit/report.ts';
import type { Tree, ZNode } from '../kit/tree.ts';
import { ELECTIONS, FINDINGS, QUESTIONS, WORDS } from './texts.ts';

const LOCK = 'ActiveStandbyElectorLock';
const CRUMB = 'ActiveBreadCrumb';
const ANSWERED_MAX = 5;
export const ELECTOR_NAMES = [LOCK, CRUMB];

export const finding = findingsBy(FINDINGS);

/** Who is elected, and the fields of its message from number 1 on: the election's name, then its own id. */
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
  /** The winner writes the crumb once it has fenced whom it names, and is active only then. */
  readonly isFencing: boolean;
}

/** A message's fields by name; those of later releases by number. */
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

/** The elections of these names below the tree's root. */
export function readElections(tree: Tree, names: readonly string[] | undefined, role: Role): Promise<Election[]> {
  return tree.each(names, async (name) => {
    const crumb = claimOf(tree, await tree.read(`${name}/${CRUMB}`), role);
    const lock = claimOf(tree, await tree.live?.read(`${name}/${LOCK}`), role);
    const isFencing = lock != null && crumb != null && lock.id !== crumb.id;
    return {
      name,
      path: tree.path(name),
      crumb,
      isFencing,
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

/** Whether one of the first elections has a value of Hadoop's; null where one has other things in it. */
export async function isConfirmed(tree: Tree, names: readonly string[], role: Role): Promise<boolean | null> {
  const elections = await readElections(tree, names.slice(0, 3), role);
  if (elections.some(({ lock, crumb }) => lock ?? crumb)) return true;
  for (const { path } of elections) {
    const children = (await tree.names(path)) ?? [];
    if (children.some((name) => !tree.reader.denied.has(`${path}/${name}`))) return null;
  }
  return elections.length === 0 ? null : false;
}

const whoIs = ({ id, address }: Claim): string => (address === '' ? id : `${id} (${address})`);

/** What both lenses say of their elections. */
export function electionReport(
  elections: readonly Election[],
  { role }: Role,
): { headline: Phrase | null; findings: LensFinding[]; answers: LensAnswer[]; tables: LensTable[] } {
  const facts = ({ lock, crumb }: Election) => ({
    role,
    winner: lock ? whoIs(lock) : '',
    last: crumb ? whoIs(crumb) : say(WORDS.unknown),
  });
  const isHdfs = role === 'NameNode';
  const vacant = elections.filter(({ lock }) => lock === null);
  const without = elections.filter(({ lock, isFencing }) => lock === null || isFencing).map(({ name }) => name);
  const held = elections.flatMap(({ lock }) => lock ?? []);
  const active = held[0] === undefined ? null : say(WORDS.active, { role, n: held.length, id: held[0].id });
  return {
    headline: without.length > 0 ? say(WORDS.vacant, { role, names: some(without) }) : active,
    findings: [
      ...finding('noSuccessor', isHdfs ? vacant.filter(({ crumb }) => crumb !== null) : [], facts),
      ...finding(
        isHdfs ? 'noCandidate' : 'noManager',
        vacant.filter(({ crumb }) => !isHdfs || crumb === null),
        facts,
      ),
      ...finding(
        isHdfs ? 'fencing' : 'takingOver',
        elections.filter(({ isFencing }) => isFencing),
        facts,
      ),
      ...finding(
        'persistentLock',
        held.filter(({ session }) => session === null),
        ({ id }) => ({ id }),
      ),
    ],
    answers: elections.slice(0, ANSWERED_MAX).map(({ name, lock, isFencing }) => ({
      ...answerTo(
        QUESTIONS.active,
        lock === null || isFencing ? NONE : lock && say(WORDS.since, { who: whoIs(lock), age: span(lock.ageMs) }),
        lock?.path,
      ),
      question: say(QUESTIONS.active, { name }),
    })),
    tables: [
      tableOf(ELECTIONS, elections, ({ name, path, lock, crumb, isFencing }) => ({
        path: lock?.path ?? path,
        session: lock?.session,
        fields: (lock ?? crumb)?.fields ?? [],
        cells: {
          name,
          holder: lock === null ? toned('wrong', WORDS.nobody) : lock && toned(isFencing ? 'risky' : 'leads', lock.id),
          address: lock?.address,
          lastActive: crumb?.id,
          ageMs: lock?.ageMs,
        },
      })),
    ],
  };
}
