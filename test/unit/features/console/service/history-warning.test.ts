/** Tests when the console warns that a write will push earlier changes out of the undo history. */

import { expect, test } from 'vitest';
import type { CommandInvocation } from '#features/console/service/invocation.ts';
import { confirmWrite } from '#features/console/service/writing/confirm-write.ts';

const WARNING = { key: 'unknown', params: {}, text: 'The history is full.' };

test.each([
  { riskLevel: 'risky', yes: false, dryRun: false, warns: true },
  { riskLevel: 'one', yes: false, dryRun: true, warns: true },
  { riskLevel: 'many', yes: true, dryRun: false, warns: true },
  { riskLevel: 'one', yes: false, dryRun: false, warns: false },
] as const)(
  'a prompt, a dry run and a bulk write warn of a full history: %o',
  async ({ riskLevel, warns, ...flags }) => {
    const printed: unknown[] = [];
    const output = { canAsk: true, ask: () => Promise.resolve('y'), progress: () => undefined };
    const call = {
      session: {},
      scope: { output, signal: new AbortController().signal, flags },
      state: { translation: { language: 'en' } },
      host: { journal: { forecast: () => Promise.resolve([WARNING]) } },
      print: (_kind: string, content: unknown) => printed.push(content),
      text: String,
    } as unknown as CommandInvocation;
    const [{ status }] = await Promise.allSettled([
      confirmWrite(call, { riskLevel, what: 'Delete /a.', record: { bytes: 1 } }),
    ]);
    expect(status).toBe(flags.dryRun ? 'rejected' : 'fulfilled');
    expect(JSON.stringify(printed).includes(WARNING.text)).toBe(warns);
  },
);
