/**
 * Remembers the exports that Zooscope has written, and the files that the user has added, with the ensemble of each.
 * The window and all commands append to one log, which names the files but has none of their contents.
 */

import * as v from 'valibot';
import { UsageError } from '#core/model/errors.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { toExportFileInfo } from '#core/transfer/format/open.ts';
import { readExport } from '#core/transfer/format/read.ts';
import type { TransferPlatformUtils } from '#core/transfer/ports.ts';
import type { ExportFileMetadata } from '#core/transfer/source.ts';
import { EnsembleTarget, isSameTarget } from '../../connections/contract/target.ts';
import type { ExportFileSystem, SharedAppendLog } from '../../shared/service/ports.ts';
import { EVIDENCE_OMISSIONS, type Evidence } from '../contract/evidence.ts';

const VERSION = 1;
const MAX_LOG_BYTES = 1_024 * 1_024;
/** The number of files that stay when the log has reached its size. */
const MAX_KEPT_FILES = 500;

const fileFields = {
  file: v.string(),
  target: EnsembleTarget,
  /** Set if nothing proves the target, and the user has vouched for it. */
  isConfirmed: v.optional(v.literal(true)),
};
const KnownExportSchema = v.object({
  kind: v.literal('export'),
  ...fileFields,
  format: v.string(),
  /** The path of the export's root on the server, which includes any chroot. */
  root: v.string(),
  atMs: v.number(),
  omits: v.array(v.picklist(EVIDENCE_OMISSIONS)),
  lacksUnreadable: v.optional(v.boolean()),
  /** These two reveal that the file has been replaced. */
  bytes: v.number(),
  modifiedMs: v.number(),
});
export type KnownExport = v.InferOutput<typeof KnownExportSchema>;

const LineSchema = v.variant('kind', [
  KnownExportSchema,
  v.object({ kind: v.literal('dataDir'), ...fileFields }),
  v.object({ kind: v.literal('forget'), file: v.string() }),
]);
type Line = v.InferOutput<typeof LineSchema>;
export type KnownFile = Exclude<Line, { kind: 'forget' }>;

export interface KnownFilesDeps {
  readonly log: SharedAppendLog;
  readonly files: Pick<ExportFileSystem, 'input' | 'describe'>;
  readonly tools: TransferPlatformUtils;
  readonly onChanged?: () => void;
}

export function listOmissions({
  format,
  ephemerals,
  acls,
  isRedacted,
  isPartial,
  excluded,
  lacksUnreadable,
}: ExportFileMetadata) {
  const isSelection = excluded !== undefined || (isPartial === true && lacksUnreadable !== true);
  const omitted = {
    ephemerals: ephemerals !== true,
    acls: !acls,
    secrets: isRedacted === true,
    // Other formats do not say whether they have every znode.
    znodes: isSelection || format !== 'zooscope',
  };
  return EVIDENCE_OMISSIONS.filter((each) => omitted[each]) satisfies Evidence['omits'];
}

/** Without a proof, a znode that an added directory lacks is not known to be new. */
export const listUnknownParts = (added: Pick<KnownFile, 'isConfirmed'> | undefined): Evidence['omits'] =>
  added?.isConfirmed === true ? ['znodes'] : [];

/** Returns 'newer' for the line of a later release, and null for one that a crash has cut off. */
function parseLine(text: string): Line | 'newer' | null {
  try {
    const json = JSON.parse(text) as { readonly version?: unknown };
    return json.version === VERSION ? v.parse(LineSchema, json) : 'newer';
  } catch {
    return null;
  }
}

const formatLine = (line: Line): string => JSON.stringify({ version: VERSION, ...line });

/** A file is of use to every connection to its ensemble, whatever its chroot. */
const isSameEnsemble = (a: EnsembleTarget, b: EnsembleTarget): boolean => isSameTarget({ ...a, chroot: b.chroot }, b);

export class KnownFiles {
  readonly #deps: KnownFilesDeps;
  #lastWork: Promise<unknown> = Promise.resolve();

  constructor(deps: KnownFilesDeps) {
    this.#deps = deps;
  }

  /** Lists the files that were recorded for an ensemble's address, oldest first. They may no longer exist. */
  async list(target: EnsembleTarget): Promise<KnownFile[]> {
    const { known } = await this.#enqueue(() => this.#read());
    return known.filter((each) => isSameEnsemble(each.target, target));
  }

  /** @throws UsageError FileFailed */
  add(file: KnownFile): Promise<void> {
    return this.#enqueue(() => this.#append(file));
  }

  /** @throws UsageError FileFailed */
  forget(file: string): Promise<void> {
    return this.#enqueue(() => this.#append({ kind: 'forget', file }));
  }

  /**
   * Records a finished export in Zooscope's own format. An export is complete without its record, so it never fails.
   *
   * @param leftOut The znodes that its job has skipped, by reason. Only the end of the file has these counts.
   */
  recordExport(file: string, target: EnsembleTarget, leftOut: Readonly<Record<string, number>> = {}): Promise<void> {
    const lacksUnreadable = (leftOut['unreadable'] ?? 0) > 0;
    return this.#enqueue(() => this.#recordExport(file, target, lacksUnreadable)).catch((error: unknown) => {
      if (!(error instanceof UsageError)) throw error;
    });
  }

  async #recordExport(file: string, target: EnsembleTarget, lacksUnreadable: boolean): Promise<void> {
    const { files, tools } = this.#deps;
    const described = await files.describe(file);
    if (described === null) return;

    for await (const item of readExport(files.input(file), tools)) {
      if (item.kind !== 'header') continue;

      const root = toAbsolutePath(target.chroot || '/', item.header.root.slice(1));
      const omits = listOmissions(toExportFileInfo(item.header));
      const content = { root, atMs: item.header.atMs, omits, lacksUnreadable };
      return this.#append({ kind: 'export', file, target, format: 'zooscope', ...content, ...described });
    }
  }

  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#lastWork.then(work);
    this.#lastWork = result.catch(() => undefined);
    return result;
  }

  async #read(): Promise<{ known: KnownFile[]; hasNewerLines: boolean }> {
    const byFile = new Map<string, KnownFile[]>();
    let hasNewerLines = false;
    for await (const text of this.#deps.log.read()) {
      const line = parseLine(text);
      hasNewerLines ||= line === 'newer';
      if (line === null || line === 'newer') continue;

      const earlier = byFile.get(line.file) ?? [];
      byFile.delete(line.file);
      if (line.kind !== 'forget')
        byFile.set(line.file, [...earlier.filter(({ target }) => !isSameEnsemble(target, line.target)), line]);
    }
    return { known: [...byFile.values()].flat(), hasNewerLines };
  }

  async #append(line: Line): Promise<void> {
    const { log, onChanged } = this.#deps;
    await log.append([formatLine(line)]);
    onChanged?.();
    if ((await log.size()) < MAX_LOG_BYTES) return;

    const { known, hasNewerLines } = await this.#read();
    if (!hasNewerLines) await log.replace(known.slice(-MAX_KEPT_FILES).map(formatLine));
  }
}
