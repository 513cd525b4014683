/** The help and the window list the lenses by hand, because importing them would load every lens at each start. */

import { readFileSync } from 'node:fs';
import { Command } from 'commander';
import { expect, test } from 'vitest';
import { addLensCommand } from '#features/lenses/cli/command.ts';
import { BUILT_IN_LENSES } from '#features/lenses/core/built-in.ts';
import { lensesMessages as english } from '#features/lenses/view/i18n/en/lenses.ts';
import { lensesMessages as chinese } from '#features/lenses/view/i18n/zh-cn/lenses.ts';

const program = new Command();
addLensCommand(program, () => undefined, [], {});
const [command] = program.commands;

// Importing this file would register its views for the other tests of the process.
const viewRegistration = readFileSync(
  new URL('../../../../src/features/lenses/view/register.ts', import.meta.url),
  'utf8',
);
const paletteKeywords = /keywords: \[([^\]]*'lens'[^\]]*)\]/.exec(viewRegistration)?.[1];

test.each(BUILT_IN_LENSES)('the help and the window list the lens $id', ({ id, name }) => {
  expect(command?.options.find(({ long }) => long === '--lens')?.description).toContain(`${id},`);
  // ZooKeeper itself is not an application.
  if (id === 'zookeeper') return;
  for (const text of [command?.description(), english.missingText, chinese.missingText]) expect(text).toContain(name);
  expect(paletteKeywords).toContain(`'${id}'`);
});
