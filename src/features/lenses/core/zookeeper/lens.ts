/**
 * Defines the lens (a product-specific report) for ZooKeeper's own system znodes. It shows the ensemble's members and
 * its quotas (Apache's Quotas and StatsTrack).
 */

import { formatByteSize } from '#core/base/units.ts';
import type { LensFinding, LocalizedText } from '../../contract.ts';
import { parseQuotaLimitsPath, parseQuota, QUOTA_ROOT, getQuotaStatsPath } from '#core/model/quota-nodes.ts';
import { WILDCARD_HOSTS, parseMemberConfigLine, type EnsembleMember } from '#core/model/server-address.ts';
import { CONFIG_NODE_PATH, joinPath } from '#core/model/znode-path.ts';
import type { Lens } from '../kit/lens.ts';
import { formatLocalizedCounts, renderLensTemplate } from '../kit/phrases.ts';
import {
  createLensQuestionAndAnswer,
  createLensFindingFactory,
  formatNamesOrNone,
  buildLensTable,
} from '../kit/report.ts';
import type { LensTree } from '../kit/tree.ts';
import {
  ZOOKEEPER_LENS_FINDING_TEXTS,
  ZOOKEEPER_NODE_DESCRIPTIONS,
  ZOOKEEPER_LENS_QUESTIONS,
  ZOOKEEPER_LENS_TABLE_TEXTS,
  ZOOKEEPER_LENS_LABELS,
} from './texts.ts';

const NEARLY_FULL_RATIO = 0.8;
const MEASURES = [
  ['count', 'countHardLimit'],
  ['bytes', 'byteHardLimit'],
] as const;
const createFindings = createLensFindingFactory(ZOOKEEPER_LENS_FINDING_TEXTS);

/** The znode count limit or the byte limit of one quota. */
interface QuotaLimit {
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

const formatUsage = ({ measure, used = 0, most: maxValue }: QuotaLimit) => ({
  use:
    measure === 'count'
      ? renderLensTemplate(ZOOKEEPER_LENS_LABELS.ofNodes, { used, most: maxValue })
      : renderLensTemplate(ZOOKEEPER_LENS_LABELS.ofBytes, {
          used: formatByteSize(used),
          most: formatByteSize(maxValue),
        }),
});

export const zooKeeperLens: Lens = {
  id: 'zookeeper',
  name: 'ZooKeeper',
  defaultPaths: ['zookeeper'],
  markerNames: [],
  nodes: ZOOKEEPER_NODE_DESCRIPTIONS,

  recognise: (tree, names) =>
    Promise.resolve(
      tree.root === '/zookeeper' && names.includes('quota')
        ? { certain: true, brief: renderLensTemplate(ZOOKEEPER_LENS_LABELS.brief), ordinary: true }
        : null,
    ),

  async read(tree) {
    const config = await tree.read('config');
    const members = readMembers(tree, config?.text ?? '');
    const voters = members.filter(({ votes }) => votes).length;
    // If the configuration defines groups and weights, a quorum is not a simple majority. The number of tolerated
    // failures is then left unknown.
    const toleratedFailures =
      voters === 0 || /^group\./m.test(config?.text ?? '') ? undefined : Math.floor((voters - 1) / 2);
    const limits = (await readLimits(tree)).sort((a, b) => b.share - a.share);
    return {
      headline: tree.reader.hasReadEverything
        ? formatLocalizedCounts(
            [ZOOKEEPER_LENS_LABELS.members, members.length || undefined],
            [ZOOKEEPER_LENS_LABELS.quotas, new Set(limits.map(({ name }) => name)).size],
          )
        : null,
      findings: [
        ...findQuotaProblems(limits),
        ...findMembershipProblems(members, toleratedFailures === undefined ? 0 : voters),
      ],
      answers: [
        createLensQuestionAndAnswer(
          ZOOKEEPER_LENS_QUESTIONS.spare,
          config?.text === '' ? renderLensTemplate(ZOOKEEPER_LENS_LABELS.alone) : toleratedFailures?.toString(),
          config?.path,
        ),
        createLensQuestionAndAnswer(
          ZOOKEEPER_LENS_QUESTIONS.fullest,
          describeFullest(limits, tree.reader.hasReadEverything),
          limits[0]?.path,
        ),
      ],
      tables: [
        buildLensTable(ZOOKEEPER_LENS_TABLE_TEXTS.members, members, ({ id, votes, hosts, client }) => ({
          path: CONFIG_NODE_PATH,
          cells: {
            server: String(id),
            role: renderLensTemplate(votes ? ZOOKEEPER_LENS_LABELS.participant : ZOOKEEPER_LENS_LABELS.observer),
            host: hosts.join(', '),
            clientPort: client?.port.toString(),
          },
        })),
        buildLensTable(
          ZOOKEEPER_LENS_TABLE_TEXTS.quotas,
          limits,
          ({ name, path, measure, isHard, most: maxValue, used, share }) => ({
            path,
            cells: {
              of: name,
              measure: renderLensTemplate(ZOOKEEPER_LENS_LABELS[measure]),
              kind: renderLensTemplate(isHard ? ZOOKEEPER_LENS_LABELS.hard : ZOOKEEPER_LENS_LABELS.soft),
              used,
              limit: maxValue,
              percent: used === undefined ? null : Math.round(100 * share),
            },
          }),
        ),
      ],
    };
  },
};

/**
 * Parses the ensemble's members from its configuration. Returns an empty list if any `server.` line is invalid, because
 * a partial list would give a wrong quorum size.
 */
function readMembers(tree: LensTree, config: string): EnsembleMember[] {
  const lines = config
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line.startsWith('server.'));
  const members = lines.flatMap(parseMemberConfigLine);
  if (members.length === lines.length) return members;
  tree.reader.malformed.add(CONFIG_NODE_PATH);
  return [];
}

/**
 * Describes the quota that is closest to its limit.
 *
 * @param limits The limits, sorted with the fullest first.
 * @returns Undefined if the usage of any quota is unknown.
 */
function describeFullest(limits: readonly QuotaLimit[], isComplete: boolean): LocalizedText | undefined {
  const [fullest] = limits;
  if (fullest === undefined) return formatNamesOrNone([], isComplete);
  if (!isComplete || limits.some(({ used }) => used === undefined)) return undefined;
  return renderLensTemplate(ZOOKEEPER_LENS_LABELS.fullest, { name: fullest.name, ...formatUsage(fullest) });
}

async function readLimits(tree: LensTree): Promise<QuotaLimit[]> {
  const found: QuotaLimit[][] = [];
  for (let level = [QUOTA_ROOT]; level.length > 0;) {
    const childPaths = await tree.mapConcurrently(level, async (path) => {
      const name = parseQuotaLimitsPath(path);
      if (name === null) return (await tree.listChildren(path))?.map((child) => joinPath(path, child));
      found.push(await readQuotaLimits(tree, name, path));
      return [];
    });
    level = childPaths.flat();
  }
  return found.flat();
}

async function readQuotaLimits(tree: LensTree, name: string, path: string): Promise<QuotaLimit[]> {
  const [limitsNode, statsNode, limited] = await Promise.all([
    tree.read(path),
    tree.read(getQuotaStatsPath(name)),
    tree.stat(name),
  ]);
  const limits = parseQuota(limitsNode?.data ?? null);
  const stats = parseQuota(statsNode?.data ?? null);
  const isOrphan = limited === null;
  return MEASURES.flatMap(([measure, hard]) => {
    // Servers ignore the soft limit if a hard limit is set (ZooKeeperServer.checkQuota).
    const isHard = (limits.get(hard) ?? -1) >= 0;
    const maxValue = limits.get(isHard ? hard : measure) ?? -1;
    const used = stats.get(measure);
    return maxValue < 0
      ? []
      : [{ name, path, measure, isHard, most: maxValue, used, isOrphan, share: (used ?? 0) / Math.max(1, maxValue) }];
  });
}

function findQuotaProblems(limits: readonly QuotaLimit[]): LensFinding[] {
  const isOver = ({ isHard, share }: QuotaLimit): boolean => (isHard ? share >= 1 : share > 1);
  return [
    ...createFindings(
      'hardLimit',
      limits.filter((limit) => limit.isHard && isOver(limit)),
      formatUsage,
    ),
    ...createFindings(
      'softLimit',
      limits.filter((limit) => !limit.isHard && isOver(limit)),
      formatUsage,
    ),
    ...createFindings(
      'nearLimit',
      limits.filter((limit) => limit.share > NEARLY_FULL_RATIO && !isOver(limit)),
      formatUsage,
    ),
    ...createFindings(
      'orphanQuota',
      limits.filter(({ isOrphan }) => isOrphan),
    ),
  ];
}

function findMembershipProblems(members: readonly EnsembleMember[], voters: number): LensFinding[] {
  const subjects = members.map((member) => ({ ...member, name: String(member.id), path: CONFIG_NODE_PATH }));
  const facts = () => ({ voters, fewer: voters - 1, total: members.length });
  return [
    ...createFindings('noSpare', members.length > 1 && [1, 2].includes(voters) ? subjects : [], facts),
    ...createFindings('evenVoters', voters > 2 && voters % 2 === 0 ? subjects : [], facts),
    ...createFindings(
      'anyAddress',
      members.length > 1 ? subjects.filter(({ hosts }) => hosts.some((host) => WILDCARD_HOSTS.has(host))) : [],
    ),
  ];
}
