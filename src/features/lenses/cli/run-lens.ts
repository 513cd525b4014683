/** `zooscope lens`, to its end. Must hold: standard output has nothing but results. */

import { join } from 'node:path';
import type { LensReport, Product } from '../contract.ts';
import { explainNode } from '../core/explain.ts';
import { findAbove, findBelow } from '../core/find.ts';
import type { Lens } from '../core/kit/lens.ts';
import { BOUNDS, Reader, type LensSource } from '../core/kit/reader.ts';
import { readProduct } from '../core/read.ts';
import { UsageError, ZooError } from '../../../core/model/errors.ts';
import { oneLine, visible } from '../../../core/model/visible-text.ts';
import { lensFolder } from '../node/lens-folder.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import { installNodeText } from '../../../platform/runtime/node-text.ts';
import { fileExportInput } from '../../../platform/transfer/export-input.ts';
import { nodeTransferTools } from '../../../platform/transfer/tools.ts';
import { nodesOfEndpoint } from '../../../app/service/scan/nodes.ts';
import { ensembleForLenses, fileForLenses, pastForLenses } from '../service/lens-source.ts';
import { loadLenses } from '../service/shelf.ts';
import { fileSource } from '../../../app/service/sources/file-source.ts';
import { createCancel } from '../../../core/tasks/cancel.ts';
import { indexFile } from '../../../core/transfer/format/index-file.ts';
import { EXIT_USAGE, signalExitCode } from '../../../app/node/exit-codes.ts';
import { readTree } from '../../data-dir/cli/open-files.ts';
import { isFiles } from '../../../app/cli/server-files/words.ts';
import { endpointOf } from '../../../app/cli/endpoint-of.ts';
import { jsonLine } from '../../../app/cli/json.ts';
import { noSessionText, openEnsemble, type OpenParts } from '../../../app/cli/one-ensemble.ts';
import { countText } from '../../../app/cli/text-format.ts';
import type { LensCommand } from './command.ts';
import {
  meaningJson,
  meaningText,
  productJson,
  productsText,
  reportJson,
  reportText,
  rowsJson,
  wholeTable,
} from './lens-text.ts';

const EXIT_NOT_ALL = 1;
const EXIT_FINDINGS = 3;
const PROGRESS_EVERY = 25_000;

export interface LensRun extends OpenParts {
  readonly command: LensCommand;
  readonly stdout: (text: string) => void;
}

/** @returns the exit code */
export async function runLens(run: LensRun): Promise<number> {
  const {
    command: { options },
    stderr,
    signal,
  } = run;
  installNodeText();
  const { lenses: all, own } = await loadLenses(lensFolder(run.dataDirectory));
  for (const { file, problem } of own.problems)
    stderr(`zooscope: ${visible(join(own.folder, file))}: ${oneLine(problem)}\n`);
  const lenses = all.filter(
    ({ id, name }) => options.lens === undefined || [id, name.toLowerCase()].includes(options.lens.toLowerCase()),
  );
  if (lenses.length === 0) {
    if (own.problems.some(({ file }) => file.toLowerCase().startsWith(`${options.lens?.toLowerCase()}.`)))
      return EXIT_NOT_ALL;
    stderr(
      `zooscope: there is no lens ${visible(options.lens ?? '')}; there are ${all.map(({ id }) => id).join(', ')}. Your own go into ${own.folder}\n`,
    );
    return EXIT_USAGE;
  }
  try {
    const code = await withSource(run, (source) =>
      options.explain ? explain(source, lenses, run) : look(source, lenses, run),
    );
    return code === 0 && own.problems.length > 0 && options.lens === undefined && run.command.path === '/'
      ? EXIT_NOT_ALL
      : code;
  } catch (error) {
    if (!(error instanceof ZooError)) throw error;
    if (signal.aborted) return signalExitCode('SIGINT');
    stderr(`zooscope: ${oneLine(error.message)}\n`);
    return EXIT_NOT_ALL;
  }
}

async function withSource(run: LensRun, work: (source: LensSource) => Promise<number>): Promise<number> {
  const {
    at,
    options: { file, edited = false },
  } = run.command;
  // Dozens of requests listen to it at once, which Node's own signal takes for a leak.
  const { signal } = createCancel(run.signal);
  if (file !== undefined) {
    const indexed = await indexFile({ ...fileExportInput(file), edited }, nodeTransferTools, signal, () => undefined);
    return work(
      await fileForLenses(
        fileSource({ file, edited }, indexed, {
          server: file,
          zxid: 0n,
          atMs: indexed.facts.atMs ?? nodeClock.wallMs(),
        }),
        signal,
      ),
    );
  }
  if (isFiles(at.connect)) return work(pastForLenses(await readTree(at.connect, at.moment, run), signal));
  const ensemble = await openEnsemble(at, run);
  try {
    if (!ensemble.stands) throw new UsageError('Unreachable', noSessionText(ensemble));
    return await work(ensembleForLenses(nodesOfEndpoint(endpointOf(ensemble, signal)), ensemble.asking, signal));
  } finally {
    await ensemble.close();
  }
}

/** Also a node that is missing: what it would be is what one wants to know then. */
async function explain(
  source: LensSource,
  lenses: readonly Lens[],
  { command: { path, at }, stdout, stderr }: LensRun,
): Promise<number> {
  const reader = new Reader(source, BOUNDS.search);
  const meaning = await explainNode(reader, lenses, await findAbove(reader, lenses, path), path);
  if (meaning !== null) stdout(at.json ? jsonLine(meaningJson(path, meaning)) : meaningText(meaning));
  const isMissing = (await reader.stat(path)) === null;
  if (isMissing || meaning === null)
    stderr(`zooscope: ${visible(path)} ${isMissing ? 'does not exist' : 'is no node that a lens knows'}\n`);
  return isMissing || meaning === null ? EXIT_NOT_ALL : 0;
}

/** Those at or below the path, else the one that it lies in. @throws UsageError where there is none */
async function productsAt(
  source: LensSource,
  lenses: readonly Lens[],
  { command: { path }, stderr }: LensRun,
): Promise<Product[]> {
  const reader = new Reader(source, BOUNDS.search);
  if ((await reader.stat(path)) === null)
    throw new UsageError('BadPath', `${path === '/' ? 'the chroot' : visible(path)} does not exist`);
  const around =
    path === '/'
      ? null
      : await explainNode(
          reader,
          lenses,
          await findAbove(
            reader,
            lenses.filter(({ gathers }) => gathers !== true),
            path,
          ),
          path,
        );
  const below = around === null ? await findBelow(reader, lenses, path) : [around.product];
  const products =
    below.length > 0
      ? below
      : (await findAbove(new Reader(source, BOUNDS.glance), lenses, path))
          .filter(({ root }) => root !== '/')
          .slice(0, 1);
  const [closed] = around === null ? reader.denied : [];
  if (around === null && reader.unread > 0)
    stderr(
      `the search for products ended after ${countText(reader.requests)} requests: name the path of one that lies deeper\n`,
    );
  if (closed !== undefined)
    stderr(
      `${visible(closed)}${reader.denied.size > 1 ? ' and others' : ''} may not be read: --auth gives credentials\n`,
    );
  if (products.length === 0)
    throw new UsageError(
      'BadPath',
      `nothing at ${visible(path)} is recognised as ${lenses.map(({ name }) => name).join(', ')}`,
    );
  return products;
}

async function look(source: LensSource, lenses: readonly Lens[], run: LensRun): Promise<number> {
  const {
    command: {
      options,
      at: { json },
    },
    stdout,
    stderr,
  } = run;
  const products = await productsAt(source, lenses, run);
  if (options.list) {
    stdout(json ? products.map((product) => jsonLine(productJson(product))).join('') : productsText(products));
    return 0;
  }
  const reports: LensReport[] = [];
  for (const { lens: id, name, root } of products) {
    const reader: Reader = new Reader(source, options.all ? BOUNDS.all : BOUNDS.first, () => {
      if (reader.requests % PROGRESS_EVERY === 0) stderr(`${countText(reader.requests)} requests\n`);
    });
    const report = await readProduct(reader, lenses.find((lens) => lens.id === id) as Lens, root);
    if (report !== null) reports.push(report);
    if (reader.unread > 0)
      stderr(
        `${oneLine(name)} in ${visible(root)}: at least ${countText(reader.unread)} nodes were not read${options.all ? '' : '; --all reads on'}\n`,
      );
  }
  if (!print(reports, run)) return EXIT_USAGE;
  if (options.check && reports.some(({ findings }) => findings.some(({ tone }) => tone !== 'note')))
    return EXIT_FINDINGS;
  return reports.length === products.length && reports.every(({ whole }) => whole) ? 0 : EXIT_NOT_ALL;
}

/** @returns false where the table that was asked for is none of theirs */
function print(
  reports: readonly LensReport[],
  {
    command: {
      options,
      at: { json },
    },
    stdout,
    stderr,
  }: LensRun,
): boolean {
  if (options.table !== undefined) {
    const tables = reports.flatMap((report) => report.tables);
    const wanted = tables.filter(({ key }) => key === options.table?.toLowerCase());
    if (wanted.length === 0)
      stderr(
        `zooscope: there is no table ${visible(options.table)}; there are ${[...new Set(tables.map(({ key }) => key))].join(', ')}\n`,
      );
    stdout(
      json
        ? wanted.flatMap(rowsJson).map(jsonLine).join('')
        : wanted
            .filter(({ rows }) => rows.length > 0)
            .map(wholeTable)
            .join('\n'),
    );
    return wanted.length > 0;
  }
  const worthTelling = reports.filter(
    ({ product, findings }) => reports.length === 1 || !product.ordinary || findings.length > 0,
  );
  stdout(
    json
      ? reports.map((report) => jsonLine(reportJson(report))).join('')
      : worthTelling.map((report) => reportText(report, worthTelling.length === 1)).join('\n'),
  );
  if (!json && worthTelling.length > 1) stderr('\nname a path or a --lens for its tables and the ways out\n');
  return true;
}
