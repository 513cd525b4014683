/**
 * Finds the znodes that match a filter, and reports each as soon as it is found. A value is read only if the name, stat
 * and ACL do not decide the match.
 */

import { decodeUtf8, encodeUtf8 } from '../../../core/base/text.ts';
import type { Hit } from '../contract.ts';
import { conditionsOf, readsValues, type Filter } from '../../../core/filter/filter.ts';
import { mayLeadTo, placeIn, rootOf, verdictOn, type Candidate, type Circumstances } from '../../../core/filter/matcher.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { absolutePath } from '../../../core/transfer/order.ts';
import { isLeft, type LeftHead } from '../../../core/transfer/source.ts';
import { UNPACKED_AMONG_MANY_BYTES_MAX } from '../../../core/values/open-value.ts';
import { valueText } from '../../../core/values/value-text.ts';
import { noteUnreadable, visitAll, type Walking } from '../../../app/service/scan/ground.ts';

/** The maximum length of each part of an excerpt: the match, and the text before and after it. */
const EXCERPT_MAX = 160;

/**
 * @throws UsageError (KindsUnknown, NotInFile) if the source lacks the data that the filter needs, or any error of
 *   `scanSubtree`.
 */
export async function findNodes(
  walking: Walking,
  filter: Filter,
  around: Circumstances,
  onHit: (hit: Hit) => void,
): Promise<void> {
  const { ground, counts } = walking;
  const conditions = conditionsOf(filter);
  if (
    !ground.kinds &&
    conditions.some((each) => each.on === 'kind' && (each.kind === 'container' || each.kind === 'ttl'))
  ) {
    throw new UsageError(
      'KindsUnknown',
      'servers show containers and TTL nodes as persistent ones: search an export that was made with --data-dir',
    );
  }
  const acl = conditions.some(({ on }) => on === 'acl');
  if (acl && !ground.acls) throw new UsageError('NotInFile', 'the file has no ACLs');
  const root = rootOf(filter);
  const values = readsValues(filter);
  await visitAll(
    walking,
    root,
    {
      acl,
      data: values && ((path, head) => verdictOn(filter, byHead(path, head), around) === null),
      within: (relative) => mayLeadTo(filter, absolutePath(root, relative)),
    },
    (path, entry) => {
      let node: Candidate = isLeft(entry)
        ? byHead(path, entry.head)
        : { path, kind: entry.kind, stat: entry.stat, acl: entry.acl, text: null, bytes: entry.data?.length ?? 0 };
      let verdict = verdictOn(filter, node, around);
      if (verdict === null && values && !isLeft(entry)) {
        counts.values++;
        const { unopened, ...texts } = textsOf(entry.data);
        if (unopened)
          counts.unopened = { count: (counts.unopened?.count ?? 0) + 1, path: counts.unopened?.path ?? path };
        node = { ...node, ...texts };
        verdict = verdictOn(filter, node, around);
      }
      const lacksOnlyOwner =
        verdict === null && verdictOn(filter, node, { ...around, listedSessions: undefined }) !== null;
      if (lacksOnlyOwner)
        counts.ownerUnknown = { count: (counts.ownerUnknown?.count ?? 0) + 1, path: counts.ownerUnknown?.path ?? path };
      if ((verdict === null && !lacksOnlyOwner) || isLeft(entry)) noteUnreadable(counts, path);
      if (verdict !== true) return;
      counts.found++;
      onHit({
        path,
        stat: node.stat,
        excerpt: excerptOf(filter, node.text) ?? excerptOf(filter, node.storedText ?? null),
      });
    },
  );
}

/** Decodes a value into searchable text. Bytes in an unknown format are read as UTF-8 as far as possible. */
function textsOf(data: Uint8Array | null): Pick<Candidate, 'text' | 'storedText'> & { readonly unopened: boolean } {
  if (data === null) return { text: '', unopened: false };
  const { opened, text, reader } = valueText(data, { bytesMax: UNPACKED_AMONG_MANY_BYTES_MAX });
  const stored = opened.layers[0]?.name === 'base64' ? data : reader === null ? undefined : opened.bytes;
  return {
    text: (text ?? decodeUtf8(opened.bytes)).replace(/^\ufeff/, ''),
    storedText: stored && decodeUtf8(stored),
    unopened: opened.stopped !== null,
  };
}

function byHead(path: string, head: Pick<LeftHead, 'stat' | 'acl'> | undefined): Candidate {
  if (head === undefined) return { path, kind: null, stat: null, acl: null, text: null };
  return {
    path,
    kind: head.stat.ephemeralOwner === 0n ? 'persistent' : 'ephemeral',
    stat: head.stat,
    acl: head.acl,
    text: null,
  };
}

function excerptOf(filter: Filter, text: string | null): Hit['excerpt'] {
  if (text === null) return null;
  const place = placeIn(filter, text);
  if (place === null) return null;
  const { start } = place;
  const end = Math.min(place.end, start + EXCERPT_MAX);
  // Copy the text, because a slice would keep the whole value in memory and may end in half a surrogate pair.
  const part = (from: number, to: number): string => decodeUtf8(encodeUtf8(text.slice(Math.max(0, from), to)));
  return {
    before: part(start - EXCERPT_MAX, start).replace(/^[^]*[\r\n]/, ''),
    match: part(start, end),
    after: part(end, end + EXCERPT_MAX).replace(/[\r\n][^]*/, ''),
  };
}
