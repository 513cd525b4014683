/** Lists the writes whose outcome is unknown in a command's summary. */

import { formatCount } from '#core/base/units.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import type { JobResult } from '#core/transfer/api.ts';

const ACTION_LABELS = { create: 'create', change: 'update', remove: 'delete' } as const;

export function formatUnknownWrites({ unknownWrites }: JobResult): string[] {
  if (unknownWrites === undefined) return [];

  const { count, writes } = unknownWrites;
  return [
    '  the server may have applied these writes, but its reply was lost:',
    ...writes.map(({ action, path }) => `    ${ACTION_LABELS[action]}  ${escapeForDisplay(path)}`),
    ...(count > writes.length ? [`    and ${formatCount(count - writes.length)} more`] : []),
  ];
}
