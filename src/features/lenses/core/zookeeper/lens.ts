/** Defines the lens for ZooKeeper's system znodes: the ensemble's members and its quotas (Quotas, StatsTrack). */

import type { LensFinding, Phrase } from '../../contract.ts';
import { limitedPath, parseQuota, QUOTA_ROOT, statsPath } from '../../../../core/model/quota-nodes.ts';
import { ANY_HOST, readMember, type EnsembleMember } from '../../../../core/model/server-names.ts';
import { CONFIG_PATH, joinPath } from '../../../../core/model/zpath.ts';
import type { Lens } from '../kit/lens.ts';
import { counted, say, size } from '../kit/phrases.ts';
import { answerTo, findingsBy, namesOr, tableOf } from '../kit/report.ts';
import type { Tree } from '../kit/tree.ts';
import { FINDINGS, NODES, QUESTIONS, TABLES, WORDS } from './texts.ts';

const NEARLY_FULL = 0.8;
const MEASURES = [
  ['count', 'countHardLimit'],
  ['bytes', 'byteHardLimit'],
] as const;
const finding = findingsBy(FINDINGS);

/** The znode count limit or the byte limit of one quota. */
interface Limit {
  /** The path to which the quota applies. */
  readonly name: string;
  readonly path: string;
  readonly measure: 'count' | 'bytes';
  readonly isHard: boolean;
  readonly most: number;
  readonly used: number | undefined;
  readonly share: number;
  readonly isOrphan: boolean;
}

const useOf = ({ measure, used = 0, most }: Limit) => ({
  use:
    measure === 'count'
      ? say(WORDS.ofNodes, { used, most })
      : say(WORDS.ofBytes, { used: size(used), most: size(most) }),
});

export const zooKeeper: Lens = {
  id: 'zookeeper',
  name: 'ZooKeeper',
  usual: ['zookeeper'],
  telltales: [],
  nodes: NODES,

  recognise: (tree, names) =>
    Promise.resolve(
      tree.root === '/zookeeper' && names.includes('quota')
        ? { certain: true, brief: say(WORDS.brief), ordinary: true }
        : null,
    ),

  async read(tree) {
    const config = await tree.read('config');
    const members = readMembers(tree, config?.text ?? '');
    const voters = members.filter(({ votes }) => votes).length;
    // With groups and weights, a quorum is not a simple majority.
    const spare = voters === 0 || /^group\./m.test(config?.text ?? '') ? undefined : Math.floor((voters - 1) / 2);
    const limits = (await readLimits(tree)).sort((a, b) => b.share - a.share);
    return {
      headline: tree.reader.isWhole
        ? counted(
            [WORDS.members, members.length || undefined],
            [WORDS.quotas, new Set(limits.map(({ name }) => name)).size],
          )
        : null,
      findings: [...quotaFindings(limits), ...memberFindings(members, spare === undefined ? 0 : voters)],
      answers: [
        answerTo(QUESTIONS.spare, config?.text === '' ? say(WORDS.alone) : spare?.toString(), config?.path),
        answerTo(QUESTIONS.fullest, describeFullest(limits, tree.reader.isWhole), limits[0]?.path),
      ],
      tables: [
        tableOf(TABLES.members, members, ({ id, votes, hosts, client }) => ({
          path: CONFIG_PATH,
          cells: {
            server: String(id),
            role: say(votes ? WORDS.participant : WORDS.observer),
            host: hosts.join(', '),
            clientPort: client?.port.toString(),
          },
        })),
        tableOf(TABLES.quotas, limits, ({ name, path, measure, isHard, most, used, share }) => ({
          path,
          cells: {
            of: name,
            measure: say(WORDS[measure]),
            kind: say(isHard ? WORDS.hard : WORDS.soft),
            used,
            limit: most,
            percent: used === undefined ? null : Math.round(100 * share),
          },
        })),
      ],
    };
  },
};

/**
 * Returns an empty list if any `server.` line cannot be parsed, because a partial list would give a wrong quorum size.
 */
function readMembers(tree: Tree, config: string): EnsembleMember[] {
  const lines = config
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line.startsWith('server.'));
  const members = lines.flatMap(readMember);
  if (members.length === lines.length) return members;
  tree.reader.malformed.add(CONFIG_PATH);
  return [];
}

/**
 * @param limits The limits, sorted with the fullest first.
 * @returns Undefined if the usage of any quota is unknown.
 */
function describeFullest(limits: readonly Limit[], allSeen: boolean): Phrase | undefined {
  const [fullest] = limits;
  if (fullest === undefined) return namesOr([], allSeen);
  if (!allSeen || limits.some(({ used }) => used === undefined)) return undefined;
  return say(WORDS.fullest, { name: fullest.name, ...useOf(fullest) });
}

async function readLimits(tree: Tree): Promise<Limit[]> {
  const found: Limit[][] = [];
  for (let level = [QUOTA_ROOT]; level.length > 0;) {
    const below = await tree.each(level, async (path) => {
      const name = limitedPath(path);
      if (name === null) return (await tree.names(path))?.map((child) => joinPath(path, child));
      found.push(await limitsOf(tree, name, path));
      return [];
    });
    level = below.flat();
  }
  return found.flat();
}

async function limitsOf(tree: Tree, name: string, path: string): Promise<Limit[]> {
  const limits = parseQuota((await tree.read(path))?.data ?? null);
  const stats = parseQuota((await tree.read(statsPath(name)))?.data ?? null);
  const isOrphan = (await tree.stat(name)) === null;
  return MEASURES.flatMap(([measure, hard]) => {
    // Servers ignore the soft limit if a hard limit is set (ZooKeeperServer.checkQuota).
    const isHard = (limits.get(hard) ?? -1) >= 0;
    const most = limits.get(isHard ? hard : measure) ?? -1;
    const used = stats.get(measure);
    return most < 0
      ? []
      : [{ name, path, measure, isHard, most, used, isOrphan, share: (used ?? 0) / Math.max(1, most) }];
  });
}

function quotaFindings(limits: readonly Limit[]): LensFinding[] {
  const isOver = ({ isHard, share }: Limit): boolean => (isHard ? share >= 1 : share > 1);
  return [
    ...finding(
      'hardLimit',
      limits.filter((limit) => limit.isHard && isOver(limit)),
      useOf,
    ),
    ...finding(
      'softLimit',
      limits.filter((limit) => !limit.isHard && isOver(limit)),
      useOf,
    ),
    ...finding(
      'nearLimit',
      limits.filter((limit) => limit.share > NEARLY_FULL && !isOver(limit)),
      useOf,
    ),
    ...finding(
      'orphanQuota',
      limits.filter(({ isOrphan }) => isOrphan),
    ),
  ];
}

function memberFindings(members: readonly EnsembleMember[], voters: number): LensFinding[] {
  const subjects = members.map((member) => ({ ...member, name: String(member.id), path: CONFIG_PATH }));
  const facts = () => ({ voters, fewer: voters - 1, total: members.length });
  return [
    ...finding('noSpare', members.length > 1 && [1, 2].includes(voters) ? subjects : [], facts),
    ...finding('evenVoters', voters > 2 && voters % 2 === 0 ? subjects : [], facts),
    ...finding(
      'anyAddress',
      members.length > 1 ? subjects.filter(({ hosts }) => hosts.some((host) => ANY_HOST.has(host))) : [],
    ),
  ];
}
