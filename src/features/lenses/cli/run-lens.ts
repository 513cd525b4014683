/** Runs `zooscope lens`. Standard output carries only results. */

import { join } from 'node:path';
import { describeIncompleteReasons } from '#core/model/completeness.ts';
import { formatCount } from '#core/base/units.ts';
import type { LensReport, DetectedProduct } from '../contract.ts';
import { explainZnodeWithLenses } from '../core/explain.ts';
import { findEnclosingProducts, findProductByMarkers, findProductsBelow } from '../core/detect-products.ts';
import type { Lens } from '../core/kit/lens.ts';
import { LENS_READ_BUDGETS, LensReader, type LensZnodeSource } from '../core/kit/reader.ts';
import { readLensReport } from '../core/read-report.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import { toSingleLine, escapeForDisplay } from '#core/model/display-escape.ts';
import { createCustomLensFolder } from '../node/lens-folder.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import { createEndpointReadOperations } from '#app/shared/service/znodes/budgeted-reader.ts';
import {
  createLensSourceForLiveEnsemble,
  createLensSourceForOpenedFile,
  createLensSourceForDataDir,
} from '../service/lens-source.ts';
import { loadLenses } from '../service/lens-registry.ts';
import { createExportFileSource } from '#app/sources/service/file-source.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { mapWithConcurrency } from '#core/tasks/pool.ts';
import { indexExportFile } from '#core/transfer/format/index-file.ts';
import { EXIT_USAGE, getExitCodeForSignal } from '#app/shared/node/exit-codes.ts';
import { readTreeFromDataDir } from '../../data-dir/cli/open-data-dir.ts';
import { isDataDirConnectArgument } from '#app/shared/cli/server-files/data-dir-arguments.ts';
import { isChrootMissing } from '#core/client/znode-existence.ts';
import { toTransferEndpoint } from '#app/ensemble/cli/session-endpoint.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import {
  createSessionError,
  connectEnsembleAndCheckLogin,
  type OpenEnsembleDeps,
} from '#app/ensemble/cli/ensemble-connection.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import type { LensCommand } from './command.ts';
import {
  toNodeExplanationJson,
  formatNodeExplanation,
  maskReasonPaths,
  toDetectedProductJson,
  formatDetectedProducts,
  toLensReportJson,
  formatLensReport,
  toLensRowsJson,
  formatFullLensTable,
} from './format-lens.ts';
import { describeMissingZnode, type ErrorReporter } from '#app/shared/cli/report-error.ts';

const EXIT_INCOMPLETE = 1;
const EXIT_FINDINGS = 3;
/** Limits the memory for the values that reports hold. With `--all`, they are read one at a time. */
const MAX_CONCURRENT_REPORTS = 16;
const REQUESTS_PER_PROGRESS_LINE = 25_000;

export interface LensCommandRunOptions extends OpenEnsembleDeps {
  readonly command: LensCommand;
  readonly stdout: (text: string) => void;
  readonly reportError: ErrorReporter;
}

const formatLimits = ({ incomplete }: LensReader): string =>
  toSingleLine(describeIncompleteReasons(maskReasonPaths(incomplete.filter(({ kind }) => kind === 'limit'))).text);

/** Runs `zooscope lens` and returns the exit code. */
export async function runLensCommand(run: LensCommandRunOptions): Promise<number> {
  const {
    command: { options },
    stderr,
    signal,
  } = run;
  const { lenses: allLenses, own: custom } = await loadLenses(createCustomLensFolder(run.dataDirectory));
  for (const { file, problem } of custom.problems)
    stderr(`zooscope: ${escapeForDisplay(join(custom.folder, file))}: ${toSingleLine(problem)}\n`);
  const lenses = allLenses.filter(
    ({ id, name }) => options.lens === undefined || [id, name.toLowerCase()].includes(options.lens.toLowerCase()),
  );
  if (lenses.length === 0) {
    if (custom.problems.some(({ file }) => file.toLowerCase().startsWith(`${options.lens?.toLowerCase()}.`)))
      return EXIT_INCOMPLETE;
    run.reportError({
      code: 'InvalidParams',
      message: `unknown lens ${escapeForDisplay(options.lens ?? '')}. The available lenses are ${allLenses.map(({ id }) => id).join(', ')}. To add a custom lens, put its file in ${custom.folder}`,
    });
    return EXIT_USAGE;
  }
  try {
    const code = await withSource(run, (source) =>
      options.explain ? printNodeExplanation(source, lenses, run) : reportOnProducts(source, lenses, run),
    );
    return code === 0 && custom.problems.length > 0 && options.lens === undefined && run.command.path === '/'
      ? EXIT_INCOMPLETE
      : code;
  } catch (error) {
    if (!(error instanceof ZooError)) throw error;
    if (signal.aborted) return getExitCodeForSignal('SIGINT');
    run.reportError(error);
    return EXIT_INCOMPLETE;
  }
}

async function withSource(
  run: LensCommandRunOptions,
  work: (source: LensZnodeSource) => Promise<number>,
): Promise<number> {
  const {
    at,
    options: { file, allowEdited: edited = false },
  } = run.command;
  // Wrap the native AbortSignal in our own signal. Dozens of concurrent requests add listeners, and Node would warn
  // about a listener leak on the native one.
  const { signal } = createCancelSource(run.signal);
  if (file !== undefined) {
    const indexed = await indexExportFile(
      { ...createFileExportInput(file), edited },
      nodeJsTransferPlatformUtils,
      signal,
      () => undefined,
    );
    return work(
      await createLensSourceForOpenedFile(
        createExportFileSource({ file, edited }, indexed, {
          server: file,
          zxid: 0n,
          atMs: indexed.metadata.atMs ?? nodeJsClock.wallMs(),
        }),
        signal,
      ),
    );
  }
  if (isDataDirConnectArgument(at.connect)) {
    const past = await readTreeFromDataDir(at.connect, at.moment, { ...run, identityFile: at.identityFile });
    const code = await work(createLensSourceForDataDir(past, signal));
    return code === 0 && past.lacksTransactions ? EXIT_INCOMPLETE : code;
  }
  const ensemble = await connectEnsembleAndCheckLogin(at, run);
  try {
    if (!ensemble.isSessionEstablished) throw createSessionError(ensemble);
    return await work(
      createLensSourceForLiveEnsemble(
        createEndpointReadOperations(toTransferEndpoint(ensemble, signal)),
        ensemble.serverQueries,
        signal,
      ),
    );
  } catch (error) {
    const isBadPath = error instanceof UsageError && error.code === 'BadPath';
    if (!isBadPath || !(await isChrootMissing(ensemble.client, { signal: run.signal }))) throw error;

    const chroot = escapeForDisplay(ensemble.client.chroot);
    throw new UsageError('BadPath', `the chroot ${chroot} does not exist (NoNode). Check the connection string`);
  } finally {
    await ensemble.close();
  }
}

/**
 * Prints the purpose of a znode in the product that uses it, such as Kafka. A missing znode is explained too, if a lens
 * (a product-specific viewer) recognizes its path.
 */
async function printNodeExplanation(
  source: LensZnodeSource,
  lenses: readonly Lens[],
  { command: { path, at }, stdout, reportError }: LensCommandRunOptions,
): Promise<number> {
  const reader = new LensReader(source, LENS_READ_BUDGETS.search);
  const explanation = await explainZnodeWithLenses(
    reader,
    lenses,
    await findEnclosingProducts(reader, lenses, path),
    path,
  );
  if (explanation !== null)
    stdout(at.json ? toJsonOutputLine(toNodeExplanationJson(path, explanation)) : formatNodeExplanation(explanation));
  const isMissing = (await reader.stat(path)) === null;
  if (isMissing || explanation === null)
    reportError(
      isMissing
        ? describeMissingZnode(path)
        : { code: 'NotRecognized', message: `no lens has a description of znode ${escapeForDisplay(path)}` },
    );
  return isMissing || explanation === null ? EXIT_INCOMPLETE : 0;
}

/**
 * Returns the products, such as Kafka, whose znodes are at or below the path. If there are none, returns the product
 * whose subtree contains the path.
 *
 * @throws UsageError if no product is recognized.
 */
async function findProductsAt(
  source: LensZnodeSource,
  lenses: readonly Lens[],
  { command: { path }, stderr }: LensCommandRunOptions,
): Promise<DetectedProduct[]> {
  const reader = new LensReader(source, LENS_READ_BUDGETS.search);
  if ((await reader.stat(path)) === null) throw new UsageError('BadPath', describeMissingZnode(path).message);

  const marked = path === '/' ? null : await findProductByMarkers(reader, lenses, path);
  if (marked !== null && (await explainZnodeWithLenses(reader, lenses, [marked], path)) !== null) return [marked];

  const enclosing =
    path === '/'
      ? null
      : await explainZnodeWithLenses(
          reader,
          lenses,
          await findEnclosingProducts(
            reader,
            lenses.filter(({ mergesSubtrees }) => mergesSubtrees !== true),
            path,
          ),
          path,
        );
  const below = enclosing === null ? await findProductsBelow(reader, lenses, path) : [enclosing.product];
  const products =
    below.length > 0
      ? below
      : (await findEnclosingProducts(new LensReader(source, LENS_READ_BUDGETS.glance), lenses, path))
          .filter(({ root }) => root !== '/')
          .slice(0, 1);

  const [deniedPath] = enclosing === null ? reader.denied : [];
  if (enclosing === null && reader.unread > 0)
    stderr(
      `the scan for applications is incomplete: ${formatLimits(reader)}. If an application is missing, pass the path of its root znode\n`,
    );
  if (deniedPath !== undefined)
    stderr(
      `no permission to read ${escapeForDisplay(deniedPath)}${reader.denied.size > 1 ? ' and other znodes' : ''} (NoAuth). Use --auth to provide credentials\n`,
    );

  if (products.length === 0)
    throw new UsageError(
      'BadPath',
      `no application detected at ${escapeForDisplay(path)}. Zooscope searched for ${lenses.map(({ name }) => name).join(', ')}`,
    );
  return products;
}

async function reportOnProducts(
  source: LensZnodeSource,
  lenses: readonly Lens[],
  run: LensCommandRunOptions,
): Promise<number> {
  const {
    command: {
      options,
      at: { json },
    },
    stdout,
    stderr,
  } = run;
  const products = await findProductsAt(source, lenses, run);
  if (options.list) {
    stdout(
      json
        ? products.map((product) => toJsonOutputLine(toDetectedProductJson(product))).join('')
        : formatDetectedProducts(products),
    );
    return 0;
  }
  const readProduct = async ({ lens: id, name, root }: DetectedProduct) => {
    const reader: LensReader = new LensReader(
      source,
      options.all ? LENS_READ_BUDGETS.all : LENS_READ_BUDGETS.first,
      () => {
        if (reader.requests % REQUESTS_PER_PROGRESS_LINE === 0)
          stderr(`${formatCount(reader.requests)} requests sent\n`);
      },
    );
    const report = await readLensReport(reader, lenses.find((lens) => lens.id === id) as Lens, root, {
      isExpected: true,
    });
    if (reader.unread > 0)
      stderr(
        `the report on ${toSingleLine(name)} at ${escapeForDisplay(root)} is incomplete: ${formatLimits(reader)}, which left at least ${formatNodeCount(reader.unread)} unread${options.all ? '' : '. Use --all to raise the limit'}\n`,
      );
    return report;
  };
  const reports = (
    await mapWithConcurrency(products, options.all ? 1 : MAX_CONCURRENT_REPORTS, source.signal, readProduct)
  ).filter((report) => report !== null);
  if (!printReports(reports, run)) return EXIT_USAGE;
  if (options.check && reports.some(({ findings }) => findings.some(({ severity }) => severity !== 'info')))
    return EXIT_FINDINGS;
  return reports.length === products.length && reports.every(({ whole }) => whole) ? 0 : EXIT_INCOMPLETE;
}

/**
 * Prints the reports.
 *
 * @returns False if `--table` names a table that none of the reports has.
 */
function printReports(
  reports: readonly LensReport[],
  {
    command: {
      options,
      at: { json },
    },
    stdout,
    stderr,
    reportError,
  }: LensCommandRunOptions,
): boolean {
  if (options.table !== undefined) {
    const tables = reports.flatMap((report) => report.tables);
    const wanted = tables.filter(({ key }) => key === options.table?.toLowerCase());
    if (wanted.length === 0)
      reportError({
        code: 'InvalidParams',
        message: `unknown table ${escapeForDisplay(options.table)}. The available tables are ${[...new Set(tables.map(({ key }) => key))].join(', ')}`,
      });
    stdout(
      json
        ? wanted.flatMap(toLensRowsJson).map(toJsonOutputLine).join('')
        : wanted
            .filter(({ rows }) => rows.length > 0)
            .map(formatFullLensTable)
            .join('\n'),
    );
    return wanted.length > 0;
  }
  const relevantReports = reports.filter(
    ({ product, findings }) => reports.length === 1 || !product.ordinary || findings.length > 0,
  );
  stdout(
    json
      ? reports.map((report) => toJsonOutputLine(toLensReportJson(report))).join('')
      : relevantReports.map((report) => formatLensReport(report, relevantReports.length === 1)).join('\n'),
  );
  if (!json && relevantReports.length > 1)
    stderr('\nTo see the tables and suggested fixes for one application, pass its path or use --lens.\n');
  return true;
}
