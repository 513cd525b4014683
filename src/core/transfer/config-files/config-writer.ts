/** Collects the znodes of an export as the keys of a configuration file. */

import { decodeUtf8Strict, encodeUtf8 } from '../../base/utf8.ts';
import { configFileMessages } from '../../messages/config-file.ts';
import { UsageError } from '../../model/errors.ts';
import type { HazardKind } from '../../model/hazards.ts';
import { isInRelativeSubtree } from '../../model/relative-path.ts';
import { PARTIAL_EXPORT_COMMENT } from '../format/layout.ts';
import type { TextExportWriter } from '../format/text-writer.ts';
import type { NodeRecord } from '../record.ts';
import { formatJsonFile, formatPropertiesFile, formatYamlFile, hasUnknownType } from './format-text.ts';
import type { ConfigFormat } from '../../model/config-formats.ts';
import { MAX_CONFIG_FILE_BYTES, MAX_CONFIG_ZNODES, splitPropertyName, toPropertyName } from './keys.ts';
import { nestKeys, type ExportedKey } from './nest-keys.ts';
import { findUnsupportedReason, UNSUPPORTED_MESSAGES, type UnsupportedReason } from './unsupported.ts';

export class ConfigFileWriter implements TextExportWriter {
  readonly header = '';
  readonly #format: ConfigFormat;
  readonly #prefersAscii: boolean;
  readonly #warn: (kind: HazardKind, path: string) => void;
  /** The znodes in traversal order. A parent without data is a key only if none of its descendants is. */
  readonly #znodes: (ExportedKey & { readonly isOnlyParent: boolean })[] = [];
  readonly #names = new Set<string>();
  #hasDuplicates = false;
  #length = 0;

  /** @param warn Receives each znode whose path or type the file may not keep. */
  constructor(format: ConfigFormat, prefersAscii: boolean, warn: (kind: HazardKind, path: string) => void) {
    this.#format = format;
    this.#prefersAscii = prefersAscii;
    this.#warn = warn;
  }

  add({ path, data }: NodeRecord, isParent: boolean): ReturnType<TextExportWriter['add']> {
    const skip = (unfit: UnsupportedReason) => ({ unfit, message: UNSUPPORTED_MESSAGES[unfit] });
    const isOnlyParent = (isParent || path === '') && !data?.length;
    const reason = findUnsupportedReason(this.#format, path, data);
    if (reason !== null) return isOnlyParent ? { line: '' } : skip(reason);
    if (!isOnlyParent) {
      const name = toPropertyName(path);
      this.#hasDuplicates ||= this.#names.has(name);
      if (this.#names.has(name)) return skip('duplicateKey');
      this.#names.add(name);
    }
    // The file has at least the znode's own name and its data.
    this.#length += path.length - path.lastIndexOf('/') + (data?.length ?? 0);
    assertSize(this.#length);
    if (this.#znodes.length === MAX_CONFIG_ZNODES)
      throw new UsageError('BadOptions', configFileMessages.exportTooManyZnodes({ limit: MAX_CONFIG_ZNODES }));
    this.#znodes.push({ path, value: data === null ? null : decodeUtf8Strict(data), isOnlyParent });
    return { line: '' };
  }

  end(isPartial: boolean): string {
    const keys = this.#listKeys();
    for (const key of keys) if (hasUnknownType(this.#format, key)) this.#warn('quotedAsText', key.path);

    const text = this.#formatKeys(keys, isPartial || this.#hasDuplicates);
    // A larger file could not be imported or compared.
    assertSize(encodeUtf8(text).length);
    return text;
  }

  #listKeys(): ExportedKey[] {
    const keys: ExportedKey[] = [];
    for (const znode of [...this.#znodes].reverse()) {
      const name = toPropertyName(znode.path);
      const next = keys.at(-1)?.path;
      if (znode.isOnlyParent && (this.#names.has(name) || (next && isInRelativeSubtree(next, znode.path)))) continue;
      this.#names.add(name);
      keys.push(znode);
    }
    return keys.reverse();
  }

  #formatKeys(keys: readonly ExportedKey[], isPartial: boolean): string {
    const comment = isPartial ? `${PARTIAL_EXPORT_COMMENT}\n` : '';
    if (this.#format !== 'properties') {
      const tree = nestKeys(keys, (path) => this.#warn('pathNotKept', path));
      if (this.#format === 'yaml') return comment + formatYamlFile(tree, this.#prefersAscii);
      // JSON has no comments. An empty map is neither a property nor a znode.
      if (isPartial) tree.set(PARTIAL_EXPORT_COMMENT, new Map());
      return formatJsonFile(tree, this.#prefersAscii);
    }
    for (const { path } of keys)
      if (splitPropertyName(toPropertyName(path)).join('/') !== path) this.#warn('pathNotKept', path);
    return comment + formatPropertiesFile(keys);
  }
}

function assertSize(bytes: number): void {
  if (bytes > MAX_CONFIG_FILE_BYTES)
    throw new UsageError('BadOptions', configFileMessages.exportTooLarge({ bytes: MAX_CONFIG_FILE_BYTES }));
}
