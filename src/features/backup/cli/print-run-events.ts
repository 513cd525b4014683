/** Prints the events of a backup run. A follower prints only what is worth keeping in a service's log. */

import { formatByteSize, formatExactDuration, formatQuantity } from '#core/base/units.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import { createOutputGate, warnAboutOutputGap } from '#app/shared/cli/output-gate.ts';
import { rawOutputWriters, stderr, stdout } from '#app/shared/cli/run-context.ts';
import { toEnglish } from '#core/base/keyed-message.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { BackupEvent } from '../core/run-options.ts';
import { formatRecoveryPoint, formatVerification, GAP_REASON_TEXTS } from './format-archive.ts';

const CLEAR_LINE = '\r\x1b[K';
/** Without a terminal, the first copy reports its progress at this interval. */
const PROGRESS_LINE_INTERVAL_MS = 5_000;

export const formatFileCount = (files: number, bytes: number): string =>
  `${formatQuantity(files, 'file')} (${formatByteSize(bytes)})`;

export function createJsonEventPrinter(): (event: BackupEvent) => void {
  const admitEvent = createOutputGate(process.stdout, (gap) => {
    warnAboutOutputGap(gap, 'event');
    stdout(toJsonOutputLine({ event: 'outputGap', ...gap }));
  });
  return (event) => {
    if (admitEvent())
      stdout(toJsonOutputLine('message' in event ? { ...event, message: toEnglish(event.message) } : { ...event }));
  };
}

function describeEvent(event: BackupEvent): string | null {
  switch (event.event) {
    case 'started':
      return `Backing up ${event.source} to ${event.archive}${event.keepMs === null ? '' : `, keeping ${formatExactDuration(event.keepMs)}`}${event.follow ? '. Press Ctrl-C to stop.' : ''}`;
    case 'file':
      if (event.kind === 'log') return null;
      return `Stored ${event.path} (${formatByteSize(event.bytes)})`;
    case 'progress':
      return `Copying ${event.file} (${formatByteSize(event.bytes)} in total since the start)`;
    case 'synced':
      return event.latest === null ? 'Up to date' : `Latest recovery point: ${formatRecoveryPoint(event.latest)}`;
    case 'truncated':
      return `Removed zxids ${formatHexId(event.firstZxid)} to ${formatHexId(event.lastZxid)}, which a new leader truncated`;
    case 'gap':
      return `warning: recorded a gap after zxid ${formatHexId(event.afterZxid)}, because ${GAP_REASON_TEXTS[event.reason]}`;
    case 'damaged':
      return `warning: ${event.path} in the archive is damaged or missing. Check the archive's disk`;
    case 'repaired':
      return `Replaced ${event.path} with an intact copy`;
    case 'pruned':
      return `Removed ${formatFileCount(event.files, event.bytes)} that no kept recovery point needs`;
    case 'verification':
      return `Verification: ${formatVerification(event)}`;
    case 'error':
      return `error: ${toEnglish(event.message)}. Retrying.`;
    case 'warning':
    case 'sourceDown':
    case 'hookFailed':
      return `warning: ${toEnglish(event.message)}`;
  }
}

export function createTextEventPrinter(): { print(event: BackupEvent): void; clear(): void } {
  const { isTTY, columns } = process.stderr;
  const admitEvent = createOutputGate(process.stdout, (gap) => warnAboutOutputGap(gap, 'event'));
  let hasStatusLine = false;
  let isUpToDate = false;
  let progressAtMs = performance.now();
  const clear = (): void => {
    if (hasStatusLine) rawOutputWriters.stderr(CLEAR_LINE);
    hasStatusLine = false;
  };
  function print(event: BackupEvent): void {
    const text = describeEvent(event);
    if (text === null) return;
    const line = toSingleLine(text);
    const isRoutine = event.event === 'progress' || (event.event === 'synced' && isUpToDate);
    if (event.event === 'synced' || event.event === 'error') isUpToDate = event.event === 'synced';
    clear();
    if (!isRoutine) {
      if (/^(?:error|warning):/.test(line)) stderr(`${line}\n`);
      else if (admitEvent()) stdout(`${line}\n`);
    } else if (isTTY) {
      hasStatusLine = true;
      stderr(line.slice(0, (columns || 80) - 1));
    } else if (!isUpToDate && performance.now() - progressAtMs >= PROGRESS_LINE_INTERVAL_MS) {
      progressAtMs = performance.now();
      stderr(`${line}\n`);
    }
  }
  return { print, clear };
}
