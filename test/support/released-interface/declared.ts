/** Lists the public interface of this checkout. Each command, flag and library export is one line of text. */

import { Command } from 'commander';
import { vi } from 'vitest';
import { parseCliArguments } from '../command-line.ts';
import * as library from '#hosts/library/client.ts';
import { parseCommandUsage } from '#features/console/service/usage.ts';
import { ALL_CONSOLE_COMMANDS } from '#features/console/service/commands/registry.ts';

export function listCliCommandsAndOptions(): string[] {
  const parse = vi.spyOn(Command.prototype, 'parse');
  try {
    parseCliArguments(['--version'], '0');
    return listCommandEntries(parse.mock.contexts[0] as Command, 'zooscope');
  } finally {
    parse.mockRestore();
  }
}

function listCommandEntries(command: Command, prefix: string): string[] {
  const entries = [prefix];
  command.registeredArguments.forEach((argument, index) => {
    entries.push(`${prefix} argument ${index + 1}`);
    if (!argument.required) entries.push(`${prefix} argument ${index + 1} is optional`);
  });
  for (const option of command.options) {
    const value = option.required ? ' <value>' : option.optional ? ' [value]' : '';
    for (const flag of [option.short, option.long].filter((name) => name !== undefined)) {
      entries.push(`${prefix} ${flag}${value}`);
      const choices = option.argChoices ?? [];
      entries.push(...choices.map((choice) => `${prefix} ${flag} ${choice}`));
    }
  }
  for (const subcommand of command.commands) {
    for (const name of [subcommand.name(), ...subcommand.aliases()]) {
      entries.push(...listCommandEntries(subcommand, `${prefix} ${name}`));
    }
  }
  return entries;
}

export function listConsoleCommandsAndOptions(): string[] {
  return ALL_CONSOLE_COMMANDS.flatMap(({ name, command }) => {
    const { flags, slots } = parseCommandUsage(command);
    const entries = [
      ...[...flags].map(([flag, takesValue]) => (takesValue ? `${flag} <value>` : flag)),
      ...slots.map((_slot, index) => `argument ${index + 1}`),
      ...slots.flatMap(({ required }, index) => (required ? [] : [`argument ${index + 1} is optional`])),
    ];
    const aliases = (command.aliases ?? []).map((alias) => `${alias} is an alias`);
    return [name, ...aliases, ...entries.map((entry) => `${name} ${entry}`)];
  });
}

export function listLibraryExports(): string[] {
  return Object.entries(library).flatMap(([name, value]) => {
    if (typeof value === 'function') return [`${name}()`];
    return Object.entries(value).map(([member, each]) => {
      return typeof each === 'function' ? `${name}.${member}()` : `${name}.${member} = ${JSON.stringify(each)}`;
    });
  });
}
