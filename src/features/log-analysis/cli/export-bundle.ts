/** Runs the `--bundle` option of `zooscope diagnose`. It prints to standard error, so that JSON output stays valid. */

import { stat } from 'node:fs/promises';
import { formatByteSize } from '#core/base/units.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';
import { askYesOrNo, type Terminal } from '#app/shared/cli/terminal.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import { BUNDLE_REPORT_NAME, type BundleContents, type SecretKind } from '../contract.ts';
import { selectBundleInputs } from '../core/bundle/entries.ts';
import type { LogSource } from '../core/log-source.ts';
import type { LogReport } from '../contract/report.ts';
import { planSupportBundle, resolveBundleFile, saveSupportBundle } from '../node/support-bundle.ts';
import type { LogTaskOptions } from '../service/ports.ts';
import type { BundleOptions } from './command.ts';

const CLEAR_LINE = '\r\x1b[K';
const KIND_NAMES: Readonly<Record<SecretKind, string>> = {
  password: 'passwords and tokens',
  digest: 'digest credentials',
  privateKey: 'private keys',
  authorization: 'authorization values',
  znodeData: 'znode data',
};

/** Fails before the logs are analysed if the bundle cannot be made. */
export async function checkBundleOptions(files: readonly string[], { file }: BundleOptions): Promise<void> {
  for (const path of files) {
    const stats = path === '-' ? null : await stat(path).catch(() => undefined);
    if (stats === null || (stats !== undefined && !stats.isFile() && !stats.isDirectory()))
      throw new UsageError(
        'InvalidParams',
        `--bundle reads the logs twice, so ${path} cannot be a pipe. Save it to a file first`,
      );
  }
  await resolveBundleFile(file, false);
}

function formatContents(
  file: string,
  { files, removed, replacedHosts }: BundleContents,
  skipped: readonly string[],
): string {
  const rows = files.map(({ name, lines, bytes, secrets }) => [
    toSingleLine(name),
    String(lines),
    formatByteSize(bytes),
    String(secrets),
  ]);
  return [
    `\nThe support bundle ${toSingleLine(file)} will contain:`,
    formatTextTable(['FILE', 'LINES', 'SIZE', 'SECRETS REMOVED'], rows).trimEnd(),
    `and ${BUNDLE_REPORT_NAME}, the analysis of the redacted logs.`,
    ...skipped.map((name) => `Skipped, because no line was recognised: ${toSingleLine(name)}`),
    removed.length === 0
      ? 'No secret was found.'
      : `Removed: ${removed.map(({ kind, count }) => `${KIND_NAMES[kind]} (${count})`).join(', ')}.`,
    replacedHosts === null
      ? 'Host names and IP addresses are kept. Add --hide-hosts to replace them.'
      : `Host names and IP addresses replaced: ${replacedHosts}.`,
    'Secrets are found by patterns, so an unusual one may remain. Review the bundle before you share it.\n',
  ].join('\n');
}

async function withProgress<Result>(
  label: string,
  signal: AbortSignal,
  work: (options: LogTaskOptions) => Promise<Result>,
): Promise<Result> {
  const print = (text: string): void => void (process.stderr.isTTY && process.stderr.write(CLEAR_LINE + text));
  return work({ signal, onProgress: (share) => print(`${label}: ${Math.floor(share * 100)}%`) }).finally(() =>
    print(''),
  );
}

/**
 * Lists the contents, asks, and saves the bundle. Returns the `bundle` field of the JSON output.
 *
 * @throws UsageError if the bundle cannot be written, or if there is neither a terminal nor `--yes`.
 */
export async function exportBundle(
  sources: readonly LogSource[],
  report: LogReport,
  { file, hideHosts, yes }: BundleOptions,
  terminal: Terminal,
  signal: AbortSignal,
): Promise<Record<string, unknown>> {
  const { inputs, skipped } = selectBundleInputs(report);
  if (inputs.length === 0) {
    terminal.print('No support bundle was saved, because no line was recognised.\n');
    return { file, saved: false, files: [], removed: [], replacedHosts: null, skipped };
  }

  const contents = await withProgress('Removing secrets', signal, (options) =>
    planSupportBundle(sources, { inputs, hideHosts }, options),
  );
  terminal.print(formatContents(file, contents, skipped));

  if (!yes && !terminal.isTty)
    throw new UsageError(
      'InvalidParams',
      `${file} was not saved, because there is no terminal to confirm it. Add --yes`,
    );
  const saved = yes || (await askYesOrNo(terminal, 'Save the bundle?', signal));
  throwIfCancelled(signal);

  const request = { files: contents.files, hideHosts, file, replace: false };
  if (saved) await withProgress('Saving', signal, (options) => saveSupportBundle(sources, request, options));
  terminal.print(saved ? `Saved ${toSingleLine(file)}\n` : 'The bundle was not saved.\n');

  const files = contents.files.map(({ name, lines, bytes, secrets }) => ({ name, lines, bytes, secrets }));
  return { file, saved, ...contents, files, skipped };
}
