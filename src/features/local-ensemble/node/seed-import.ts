/**
 * Loads a seed into a new ensemble. Each file is written by `zooscope import` in a child process, so a seed has the
 * formats and messages of that command.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import type { ConfigFormat } from '#core/model/config-formats.ts';
import { UsageError } from '#core/model/errors.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { inferConfigFormat, validateExportFile } from '#core/transfer/format/open.ts';
import type { ExportInput } from '#core/transfer/ports.ts';
import type { ValidatedExportFile } from '#core/transfer/source.ts';
import { getRunAsNodeEnv } from '#platform/processes/run-as-node.ts';
import { runUserCommand } from '#platform/processes/user-command.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import type { SeedRequest } from '../contract.ts';
import { localEnsembleErrors } from '../core/messages.ts';

/** A later seed overrides an earlier one. A new, private ensemble has nothing to protect, to undo or to resume. */
const IMPORT_FLAGS = [
  ...['--parents', '--policy', 'overwrite', '--no-archive', '--restart', '--yes', '--timeout', '15s'],
  ...['--accept-plain-text', '--accept-acl', '--accept-placeholders', '--no-check-syntax'],
  ...['--skip-ignored', '--keep-used-counters'],
];
const SASL_SCHEME = 'sasl';
/** An export has the entries of an ACL as texts such as `sasl:kafka:cdrwa`. */
const SASL_ENTRY = `"${SASL_SCHEME}:`;
/** Matches a text that starts with `//` or a block comment. */
const LEADING_COMMENT = /^\s*\/[/*]/;

export interface Seed {
  readonly file: string;
  /** The znode at which the file is imported. */
  readonly path: string;
  /** The options that say how to read the file. */
  readonly flags: readonly string[];
  /** The first znode that has a `sasl` ACL, if any. */
  readonly saslPath: string | null;
  /** The files of a folder that git ignores, or that an editor or the system has created. */
  readonly ignored: readonly string[];
}

export interface SeedImportOptions {
  /** The path of the built `zooscope` script. */
  readonly cliEntry: string;
  /** Further options and environment variables of the import, such as those of a login. */
  readonly flags: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly output: (line: string) => void;
  readonly signal: CancelSignal;
}

async function findFormat(input: ExportInput): Promise<ConfigFormat | null> {
  const inferred = await inferConfigFormat(input, true);
  if (inferred !== null || !/\.json$/i.test(input.name) || (await input.folder?.exists()) === true) return inferred;

  // No export starts with a comment. Read as JSON, such a file gets an error that names it.
  for await (const chunk of input.chunks()) {
    const text = decodeUtf8(chunk);
    if (text.trim() !== '') return LEADING_COMMENT.test(text) ? 'json' : null;
  }
  return null;
}

/** Searches the bytes that the validation reads anyway, so that an export without `sasl` ACLs is read only once. */
function watchForSasl(input: ExportInput): { readonly input: ExportInput; readonly isFound: () => boolean } {
  let isFound = false;
  async function* chunks(from?: number): AsyncGenerator<Uint8Array> {
    let tail = '';
    for await (const chunk of input.chunks(from)) {
      const text = isFound ? '' : decodeUtf8(chunk);
      isFound ||= text.includes(SASL_ENTRY) || (tail + text.slice(0, SASL_ENTRY.length)).includes(SASL_ENTRY);
      tail = text.slice(-SASL_ENTRY.length);
      yield chunk;
    }
  }
  return { input: { ...input, chunks }, isFound: () => isFound };
}

async function inspectRecords(
  validated: ValidatedExportFile,
  root: string,
): Promise<Pick<Seed, 'saslPath' | 'ignored'>> {
  const ignored: string[] = [];
  let saslPath: string | null = null;
  for await (const batch of validated.records()) {
    for (const { path, acl, isStray } of batch) {
      if (isStray === true) ignored.push(path);
      if (saslPath === null && acl?.some(({ id }) => id.scheme === SASL_SCHEME) === true)
        saslPath = toAbsolutePath(root, path);
    }
  }
  return { saslPath, ignored };
}

/** @throws UsageError if the file cannot be read or is invalid. */
export async function readSeed({ file, allowsEdited, document }: SeedRequest): Promise<Seed> {
  const { input, isFound } = watchForSasl({ ...createFileExportInput(file), edited: allowsEdited });
  const format = await findFormat(input);
  const chosen = format === null || document === null ? {} : { document };
  const validated = await validateExportFile(
    format === null ? input : { ...input, config: { format, ...chosen } },
    nodeJsTransferPlatformUtils,
    () => undefined,
  );

  const path = validated.metadata.root ?? '/';
  const flags = [
    ...(format === null ? [] : ['--format', format]),
    ...('document' in chosen ? ['--document', String(document)] : []),
    ...(allowsEdited ? ['--allow-edited'] : []),
  ];
  // Every other format is in memory by now.
  const isPlain = validated.metadata.format === 'zooscope' && !isFound();
  return { file, path, flags, ...(isPlain ? { saslPath: null, ignored: [] } : await inspectRecords(validated, path)) };
}

/**
 * Returns early if the signal is aborted.
 *
 * @throws UsageError SeedFailed if the import is incomplete.
 */
export async function importSeed(seed: Seed, connectString: string, options: SeedImportOptions): Promise<void> {
  const { cliEntry, output, signal } = options;
  const flags = [...IMPORT_FLAGS, ...seed.flags, ...options.flags];
  const outcome = await runUserCommand(
    [process.execPath, cliEntry, 'import', ...flags, '--', seed.file, connectString, seed.path],
    { output, env: { ...options.env, ...getRunAsNodeEnv() }, signal },
  );
  if (outcome.kind === 'stopped' || (outcome.kind === 'exited' && outcome.code === 0)) return;
  throw new UsageError('SeedFailed', localEnsembleErrors.seedFailed({ file: seed.file }));
}
