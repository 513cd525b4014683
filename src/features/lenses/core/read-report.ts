/**
 * Builds the report on one product, such as Kafka, by running that product's analyzer (its lens). Znodes that could not
 * be read are added to the report as findings.
 */

import type { LensReport } from '../contract.ts';
import { detectProductAt } from './detect-products.ts';
import type { Lens } from './kit/lens.ts';
import type { LensReader } from './kit/reader.ts';
import { createLensFindingFactory, capFindingConfidence } from './kit/report.ts';
import { LensTree } from './kit/tree.ts';

const SEVERITY_ORDER = ['wrong', 'risky', 'note'];

const createFindings = createLensFindingFactory({
  malformed: {
    tone: 'risky',
    confidence: 'confirmed',
    title: [
      '{names} is not as {product} writes it | {n} values are not as {product} writes them',
      '{n} 个节点的值不是 {product} 写入的格式',
    ],
    text: [
      'Edited by hand, or written by a release that this lens does not know. Nothing is concluded from it.',
      '可能被手工修改过，或来自本透镜不认识的版本。未据此作任何判断。',
    ],
  },
  denied: {
    tone: 'note',
    confidence: 'unknown',
    title: ['{names} may not be read | {n} nodes may not be read', '{n} 个节点无权读取'],
    text: [
      'What they hold is left open here. Connect with credentials that have the READ permission on them.',
      '其内容在此视为未知。请使用对它们有 READ 权限的凭据连接。',
    ],
  },
  noEphemerals: {
    tone: 'note',
    confidence: 'unknown',
    title: ['This file has no ephemeral nodes', '此文件不含临时节点'],
    text: [
      'So it does not tell who was alive. An export with --ephemerals does.',
      '因此无法得知当时谁在线。导出时加上 --ephemerals 即可。',
    ],
  },
  partial: {
    tone: 'note',
    confidence: 'unknown',
    title: ['This tree has only the nodes that its logs name', '此树仅含日志中提到的节点'],
    text: [
      'No snapshot leads to this moment, so a missing node means nothing and {product} is not judged.',
      '没有快照能还原到此时刻，节点缺失不说明问题，因此不对 {product} 作判断。',
    ],
  },
  uncertain: {
    tone: 'note',
    confidence: 'inferred',
    title: ['This only looks like {product}', '这里只是看起来像 {product}'],
    text: [
      'The names of its nodes fit, but no value confirms it: the nodes that would are missing, empty or closed.',
      '节点名称相符，但没有任何值能证实：相关节点缺失、为空或无权读取。',
    ],
  },
});

/**
 * Runs a lens on the product at `root` and returns its report.
 *
 * @returns Null if the product is not at `root`.
 * @throws Any error from the source other than NoNode and NoAuth.
 */
export async function readLensReport(reader: LensReader, lens: Lens, root: string): Promise<LensReport | null> {
  const product = await detectProductAt(reader, lens, root, true);
  if (product === null) return null;
  const isPartial = reader.source.isPartial === true;
  const { headline, findings, answers, tables } = isPartial
    ? { headline: null, findings: [], answers: [], tables: [] }
    : await lens.read(new LensTree(reader, root));
  const reportPaths = (code: Parameters<typeof createFindings>[0], paths: Iterable<string>) =>
    createFindings(
      code,
      [...paths].sort().map((path) => ({ name: path, path })),
      () => ({ product: lens.name }),
    );
  return {
    product,
    headline: headline ?? lens.name,
    answers: [...answers],
    tables: [...tables],
    findings: [
      ...reportPaths('uncertain', product.certain ? [] : [root]),
      ...reportPaths('noEphemerals', reader.missedEphemerals ? [root] : []),
      ...reportPaths('partial', isPartial ? [root] : []),
      ...reportPaths('denied', reader.denied),
      // If it is not certain which product wrote these znodes, lower the confidence of each finding to at most
      // `inferred`.
      ...findings.map((each) => capFindingConfidence(each, product.certain ? 'confirmed' : 'inferred')),
      ...reportPaths('malformed', reader.malformed),
    ].sort((a, b) => SEVERITY_ORDER.indexOf(a.tone) - SEVERITY_ORDER.indexOf(b.tone)),
    requests: reader.requests,
    unread: reader.unread,
    whole: reader.hasReadEverything,
    atMs: reader.source.atMs,
  };
}
