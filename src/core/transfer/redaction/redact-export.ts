/**
 * Writes a copy of an export without its secrets and ACLs. A redacted name sorts differently, so a first pass collects
 * the renamed subtrees in memory, and the second merges them into the other znodes, which it streams.
 */

import { decodeUtf8, encodeUtf8 } from '../../base/utf8.ts';
import type { HazardKind } from '../../model/hazards.ts';
import { compareInTraversalOrder, toAbsolutePath } from '../../model/relative-path.ts';
import { escapeNonAscii } from '../../model/report-json.ts';
import { prependChroot } from '../../model/znode-path.ts';
import { throwIfCancelled } from '../../tasks/cancel.ts';
import { hasSecretInName, redactName } from '../../values/redaction/redact-name.ts';
import { redactValue } from '../../values/redaction/redact-value.ts';
import type { ZnodeSiblings } from '../../values/znode-secrets.ts';
import { REDACTED_EXPORT_VERSION, type ExportHeader, type ExportTrailer } from '../format/layout.ts';
import { LineSplitter } from '../format/line-splitter.ts';
import { ExportLineProblem, parseExportLineJson, parseExportNode } from '../format/parse.ts';
import { readExport } from '../format/read.ts';
import { formatExportHeaderLine, formatExportNodeLine, formatExportTrailerLine } from '../format/write.ts';
import type { ExportInput, ExportOutput, Sha256Hasher, TransferPlatformUtils } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import { SiblingTracker } from '../sibling-tracker.ts';
import type { ExportRedactionDeps } from './rules.ts';

/** A znode under its redacted path. */
interface PlacedRecord {
  readonly record: NodeRecord;
  readonly originalPath: string;
  readonly siblings?: ZnodeSiblings;
}

/**
 * The caller begins, finishes and closes the output.
 *
 * @throws UsageError BadExport or FileFailed, or CancelledError.
 */
export async function redactExport(
  input: ExportInput,
  output: ExportOutput,
  tools: TransferPlatformUtils,
  deps: ExportRedactionDeps,
): Promise<void> {
  const names = new PathRedactor();
  const renamed = await collectRenamedZnodes(input, names, deps);
  const siblings = new SiblingTracker();
  const writer = new RedactedExportWriter(output, tools, deps);

  const addRenamedBefore = (path: string | null): void => {
    for (let next = renamed.at(-1); next !== undefined; next = renamed.at(-1)) {
      if (path !== null && compareInTraversalOrder(next.record.path, path) > 0) return;
      writer.addNode(next);
      renamed.pop();
    }
  };

  // The latest batch is held back, because a sibling that shows what a znode is may follow it.
  let pending: readonly NodeRecord[] = [];
  for await (const part of readExport(input, tools)) {
    if (part.kind === 'header') writer.addHeader(part.header, names.redact(part.header.root));
    if (part.kind === 'nodes') siblings.add(part.nodes);

    for (const record of pending) {
      if (names.redact(record.path) !== record.path) continue;
      addRenamedBefore(record.path);
      writer.addNode({ record, originalPath: record.path, siblings: siblings.getSiblings(record.path) });
    }
    pending = part.kind === 'nodes' ? part.nodes : [];
    if (part.kind === 'trailer') addRenamedBefore(null);

    await writer.flush();
    if (part.kind === 'trailer') await writer.writeTrailer(part.trailer);
  }
}

const PERCENT_SIGN = 0x25;
/** Matches the line of a znode with a URL-encoded name in its path. Only such a name can hold a secret. */
const ENCODED_PATH_LINE = /^\{"path":"(?:[^"\\%]|\\.)*%/;

/** Returns null for a damaged line, which the second pass reports. */
function parseLine(line: string): NodeRecord | null {
  try {
    return parseExportNode(parseExportLineJson(line));
  } catch (error) {
    if (error instanceof ExportLineProblem) return null;
    throw error;
  }
}

/** Returns the znodes whose paths have a secret, in reverse traversal order. It parses no other line. */
async function collectRenamedZnodes(
  input: ExportInput,
  names: PathRedactor,
  { signal }: ExportRedactionDeps,
): Promise<PlacedRecord[]> {
  const renamed: PlacedRecord[] = [];
  const siblings = new SiblingTracker();
  const splitter = new LineSplitter();

  for await (const chunk of input.chunks()) {
    throwIfCancelled(signal);
    for (const bytes of splitter.push(chunk)) {
      const line = bytes.includes(PERCENT_SIGN) ? decodeUtf8(bytes) : '';
      const record = ENCODED_PATH_LINE.test(line) ? parseLine(line) : null;
      if (record === null) continue;

      const path = names.redact(record.path);
      if (path === record.path) continue;

      siblings.add([record]);
      renamed.push({
        record: { ...record, path },
        originalPath: record.path,
        siblings: siblings.getSiblings(record.path),
      });
    }
  }
  return renamed.sort((a, b) => compareInTraversalOrder(b.record.path, a.record.path));
}

/** Numbers the names with a secret in the order in which they occur, so that a number says nothing about the secret. */
class PathRedactor {
  readonly #redactedNames = new Map<string, string>();

  redact(path: string): string {
    return path.includes('%') ? path.replace(/[^/]+/g, (name) => this.#redactName(name)) : path;
  }

  #redactName(name: string): string {
    if (!this.#redactedNames.has(name) && hasSecretInName(name))
      this.#redactedNames.set(name, redactName(name, this.#redactedNames.size + 1));
    return this.#redactedNames.get(name) ?? name;
  }
}

class RedactedExportWriter {
  readonly #output: ExportOutput;
  readonly #tools: TransferPlatformUtils;
  readonly #deps: ExportRedactionDeps;
  readonly #hash: Sha256Hasher;
  #roots = { original: '/', redacted: '/' };
  #pendingText = '';
  #bytes = 0;

  constructor(output: ExportOutput, tools: TransferPlatformUtils, deps: ExportRedactionDeps) {
    this.#output = output;
    this.#tools = tools;
    this.#deps = deps;
    this.#hash = tools.sha256();
  }

  addHeader(header: ExportHeader, root: string): void {
    // An exclusion may spell out a secret name, and only comparisons need the patterns.
    const { excluded: _excluded, ...kept } = header.options;
    const options = { ...kept, acl: false, redacted: true } as const;

    this.#roots = { original: header.root, redacted: root };
    this.#pendingText += formatExportHeaderLine({ ...header, version: REDACTED_EXPORT_VERSION, root, options });
    this.#deps.report.warn('secretsMayRemain', root);
  }

  addNode({ record, originalPath, siblings }: PlacedRecord): void {
    const { report, chroot, isSecretZnode, onNode } = this.#deps;
    const absolute = toAbsolutePath(this.#roots.original, originalPath);
    const serverPath = prependChroot(chroot, absolute);
    const value = record.data && redactValue(serverPath, record.data, isSecretZnode(serverPath), siblings);
    const data = value?.data ?? null;
    const dataLength = data?.length ?? 0;

    const { path, kind } = record;
    const isRenamed = hasSecretInName(absolute.slice(absolute.lastIndexOf('/') + 1));
    const warnings: HazardKind[] = [];
    if (isRenamed || value?.outcome === 'replaced') warnings.push('secretReplaced');
    if (value?.outcome === 'emptied') warnings.push('valueEmptied');

    for (const warning of warnings) report.warn(warning, toAbsolutePath(this.#roots.redacted, path));

    this.#pendingText += formatExportNodeLine({ ...record, data, acl: null, aclMasked: false });
    this.#bytes += dataLength;
    onNode?.({ path, kind, dataLength, warnings });
  }

  async flush(): Promise<void> {
    const bytes = encodeUtf8(
      this.#output.prefersAscii === true ? escapeNonAscii(this.#pendingText) : this.#pendingText,
    );
    this.#pendingText = '';

    this.#hash.update(bytes);
    if (bytes.length > 0) await this.#output.write(bytes);
    await this.#tools.yieldToEventLoop();
    throwIfCancelled(this.#deps.signal);
  }

  writeTrailer(trailer: ExportTrailer): Promise<void> {
    return this.#output.write(encodeUtf8(formatExportTrailerLine({ ...trailer, bytes: this.#bytes }, this.#hash)));
  }
}
