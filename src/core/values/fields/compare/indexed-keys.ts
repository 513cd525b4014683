/** Joins YAML keys such as `hosts[0]` and `hosts[1]`, because Spring cannot bind a list in which an index is missing. */

import type { MapField } from '../model.ts';
import { flattenMap } from './flat-map.ts';
import type { SettingPair } from './setting-pair.ts';

/** Returns `hosts` for `hosts[0].name`, and an empty string for a key without an index. */
const toListKey = ({ key }: { readonly key: string }): string => key.slice(0, Math.max(0, key.search(/\[\d+\]/)));
const isOneSided = ({ source, target }: SettingPair): boolean => source.length === 0 || target.length === 0;

/** Makes one setting of each such list in which a side lacks a key. */
export function joinIndexedKeys(pairs: SettingPair[], source: MapField, target: MapField): SettingPair[] {
  const unevenLists = new Set(pairs.filter(isOneSided).map(toListKey));
  unevenLists.delete('');
  if (unevenLists.size === 0) return pairs;

  const pairsByList = Map.groupBy(pairs, toListKey);
  const [inSource, inTarget] = [source, target].map((root) =>
    Map.groupBy([...flattenMap(root, { id: '', key: '' }, true).settings.values()], toListKey),
  );

  return pairs.flatMap((pair): SettingPair[] => {
    const key = toListKey(pair);
    const members = pairsByList.get(key) ?? [];
    if (!unevenLists.has(key) || !(inSource?.has(key) || inTarget?.has(key))) return [pair];
    if (pair !== members[0]) return [];

    const listFields = (side: typeof inSource) => side?.get(key)?.map(({ entry }) => entry.value) ?? [];
    const listChanges = () => members.flatMap((member) => member.listChanges());
    return [
      { id: key, key, source: listFields(inSource), target: listFields(inTarget), isIndexedList: true, listChanges },
    ];
  });
}
