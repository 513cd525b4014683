/**
 * Downloads the Electron binary when Zooscope runs from a git checkout. It runs the installer of the `electron`
 * package, and reports the progress.
 */

import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { getRunAsNodeEnv } from '../../platform/processes/run-as-node.ts';
import type { OperatingSystemAdapter } from '../../app/shared/cli/host-system.ts';

export interface ElectronDownloadLimits {
  readonly progressIntervalMs: number;
  /** The download is abandoned when nothing was written for this long. */
  readonly stallMs: number;
  readonly totalMs: number;
}

export interface ElectronDownloadOptions {
  readonly machine: OperatingSystemAdapter;
  /** The path of node_modules/electron/install.js, which verifies the checksum of what it downloads. */
  readonly installer: string;
  readonly print: (line: string) => void;
  readonly signal: AbortSignal;
  readonly limits?: ElectronDownloadLimits | undefined;
}

const DEFAULT_LIMITS: ElectronDownloadLimits = { progressIntervalMs: 5_000, stallMs: 60_000, totalMs: 1_200_000 };

const HINT =
  'to download from a mirror, set ELECTRON_MIRROR (see docs/install.md). To skip the download, set ELECTRON_SKIP_BINARY_DOWNLOAD=1';

/** Runs the installer until it exits. If it fails, the reason is printed. */
export async function downloadElectron(options: ElectronDownloadOptions): Promise<void> {
  const { machine, installer, print, signal, limits = DEFAULT_LIMITS } = options;
  const mirror = machine.env['ELECTRON_MIRROR'] ?? '';
  const proxyVariable = findProxyVariable(machine.env, mirror);
  const source = mirror === '' ? '' : ' from ELECTRON_MIRROR';
  const route = proxyVariable === undefined ? '' : `, using ${proxyVariable}`;
  print(`downloading Electron (about 120 MB, first run only)${source}${route}`);
  if (mirror === '') print(HINT);
  // The installer does not report progress. Give it a new temporary directory, and measure the size of that directory
  // instead.
  const directory = mkdtempSync(join(tmpdir(), 'zooscope-electron-'));
  const progress = watchProgress(directory, join(dirname(installer), 'dist'), limits, print);
  let stderr = '';
  try {
    const { code } = await machine.run(process.execPath, [installer], {
      output: 'quiet',
      signal: AbortSignal.any([signal, progress.abandoned]),
      onStderr: (text) => (stderr += text),
      env: {
        ...getRunAsNodeEnv(),
        TMPDIR: directory,
        TEMP: directory,
        // Without this, the installer ignores HTTPS_PROXY, HTTP_PROXY and NO_PROXY.
        ...(proxyVariable === undefined ? {} : { ELECTRON_GET_USE_PROXY: '1' }),
        // The mirror URL needs a trailing slash, because the installer appends the version directly.
        ...(mirror === '' ? {} : { ELECTRON_MIRROR: mirror.replace(/\/?$/, '/') }),
      },
    });
    if (code === 0 || signal.aborted) return;
    const reason = progress.abandoned.aborted ? String(progress.abandoned.reason) : describeFailure(stderr);
    print(`cannot download Electron: ${reason}`);
    if (proxyVariable !== undefined) print(`check ${proxyVariable}, or add the host to NO_PROXY to bypass the proxy`);
    print(mirror === '' ? HINT : 'check ELECTRON_MIRROR (see docs/install.md)');
  } finally {
    progress.stop();
    rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** Returns the name of the variable that undici, the installer's HTTP client, takes its proxy from. */
function findProxyVariable(env: OperatingSystemAdapter['env'], mirror: string): string | undefined {
  const names = [...(mirror.startsWith('http:') ? [] : ['https_proxy', 'HTTPS_PROXY']), 'http_proxy', 'HTTP_PROXY'];
  return names.find((name) => (env[name] ?? '') !== '');
}

function watchProgress(
  downloadDirectory: string,
  installDirectory: string,
  { progressIntervalMs, stallMs, totalMs }: ElectronDownloadLimits,
  print: ElectronDownloadOptions['print'],
): { readonly abandoned: AbortSignal; readonly stop: () => void } {
  const abort = new AbortController();
  const startMs = performance.now();
  let last = { bytes: 0, atMs: startMs };
  const timer = setInterval(() => {
    const nowMs = performance.now();
    const downloaded = measureDirectory(downloadDirectory);
    // Also count the unpacked files, so that unpacking is not mistaken for a stalled download.
    const bytes = downloaded + measureDirectory(installDirectory);
    if (bytes !== last.bytes) {
      last = { bytes, atMs: nowMs };
      if (downloaded > 0) print(`downloaded ${(downloaded / 1e6).toFixed(1)} MB`);
    }
    if (nowMs - last.atMs >= stallMs) abort.abort(`no data received for ${stallMs / 1_000} s`);
    else if (nowMs - startMs >= totalMs) abort.abort(`the download timed out after ${totalMs / 1_000} s`);
  }, progressIntervalMs);
  return { abandoned: abort.signal, stop: () => clearInterval(timer) };
}

/**
 * Returns the total size of the files below a directory. Returns 0 if reading fails, which happens when the installer
 * deletes a file at the same time.
 */
function measureDirectory(directory: string): number {
  try {
    return readdirSync(directory, { recursive: true, encoding: 'utf8' })
      .map((name) => statSync(join(directory, name)))
      .reduce((sum, stats) => sum + (stats.isFile() ? stats.size : 0), 0);
  } catch {
    return 0;
  }
}

/** Extracts the error message from the first line of the stack trace that the installer prints. */
function describeFailure(stderr: string): string {
  const message = /^\w*Error: (.+)/m.exec(stderr)?.[1] ?? 'the installer failed without an error message';
  return message === 'fetch failed' ? 'the download server is unreachable' : message;
}
