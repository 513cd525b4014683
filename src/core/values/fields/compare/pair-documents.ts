/** Pairs the documents of two texts. Their order decides which one overrides another, so it must be the same. */

import { isDocumentNameKey } from '../item-names.ts';
import { isEmptyDocument, listChildFields, type Field } from '../model.ts';
import { flattenMap } from './flat-map.ts';

export interface DocumentLabel {
  /** Starts at 1. Empty documents do not count. */
  readonly number: number;
  /** Such as the Spring profile. It is empty if the document has no name. */
  readonly name: string;
}

export interface DocumentPair {
  /** Null if each text has only this document. */
  readonly label: DocumentLabel | null;
  readonly source: Field;
  readonly target: Field;
}

function omitEmptyDocuments(documents: readonly Field[]): readonly Field[] {
  const used = documents.filter((root) => !isEmptyDocument(root));
  return used.length > 0 ? used : documents.slice(0, 1);
}

function describeDocument(root: Field) {
  const settings = root.kind === 'map' ? [...flattenMap(root, { id: '', key: '' }, true).settings.values()] : [];
  const names = settings
    .filter(({ key }) => isDocumentNameKey(key))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .flatMap(({ entry }) => [entry.value, ...listChildFields(entry.value)])
    .flatMap((field) => (field.kind === 'scalar' ? [field.value] : []));
  return { root, name: names.join(' '), keys: new Set(settings.map(({ key }) => key)) };
}

/** Returns null if the documents cannot be paired. */
export function pairDocuments(sourceRoots: readonly Field[], targetRoots: readonly Field[]): DocumentPair[] | null {
  const sources = omitEmptyDocuments(sourceRoots);
  const targets = omitEmptyDocuments(targetRoots);
  if (sources.length !== targets.length || sources.some(({ tag }, at) => tag !== targets[at]?.tag)) return null;
  if (sources.length === 1) return [{ label: null, source: sources[0] as Field, target: targets[0] as Field }];

  const described = sources.map(describeDocument);
  const namesakes = Map.groupBy(described, ({ name }) => name);
  const pairs: DocumentPair[] = [];

  for (const [at, { root, name, keys }] of described.entries()) {
    const target = describeDocument(targets[at] as Field);
    const isRecognised = namesakes.get(name)?.length === 1 || !keys.isDisjointFrom(target.keys);
    if (name !== target.name || !isRecognised) return null;
    pairs.push({ label: { number: at + 1, name }, source: root, target: target.root });
  }

  return pairs;
}
