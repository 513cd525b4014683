/** Tests that all options that take a duration or a size accept the same units. */

import { Command } from 'commander';
import { expect, test } from 'vitest';
import { CLI_SYNTAXES, parseCliArguments } from '#test/support/command-line.ts';

const program = new Command();
for (const registration of CLI_SYNTAXES) registration.define(program, () => undefined, [], {});

const OPTIONS = program.commands
  .flatMap((command) => [command, ...command.commands])
  .flatMap((command) =>
    command.options.map((option) => ({
      name: `${command.parent?.name() ?? ''} ${command.name()} ${option.long}`.trim(),
      flags: option.flags,
      parse: (text: string): unknown => option.parseArg?.(text, undefined),
    })),
  );
const DURATIONS = OPTIONS.filter(({ flags }) => flags.endsWith('<duration>'));
const SIZES = OPTIONS.filter(({ flags }) => flags.endsWith('<size>') && !flags.startsWith('--size'));

function parseOption(name: string, text: string): unknown {
  const option = OPTIONS.find((each) => each.name === name);
  if (option === undefined) throw new Error(`there is no option ${name}`);
  return option.parse(text);
}

test('no option has a unit of its own', () => {
  expect(DURATIONS.length).toBeGreaterThan(20);
  expect(SIZES.length).toBeGreaterThan(5);
  expect(OPTIONS.filter(({ flags }) => /<(seconds|ms|minutes|hours|days|time|bytes)>/.test(flags))).toEqual([]);
});

test.each(DURATIONS)('$name accepts every unit, and rejects what is not a duration', ({ name, parse }) => {
  for (const text of ['90000ms', '90s', '90 s', '90 seconds', '90S', '1.5m', '1.5min', '0.025h'])
    expect(parse(text), text).toBe(90_000);
  expect(['0.001d', '0.0001w', '0.000001y'].map(parse)).toEqual([86_400, 60_480, 31_536]);
  for (const text of ['', 's', '-5s', '5 x', '5kB', '1M', '1m30s', '1,5s', `${'9'.repeat(400)}s`])
    expect(() => parse(text), text).toThrow('must be a duration');
  if (/^backup run --(keep|interval|snapshot-interval)$/.test(name)) expect(() => parse('7')).toThrow('such as');
  else expect(['7', '1.5'].map(parse)).toEqual([7_000, 1_500]);
});

test.each(SIZES)('$name accepts every unit, and rejects what is not a size', ({ parse }) => {
  for (const text of ['4000000', '4,000,000', '4000000B', '4000kB', '4MB', '4 mb', '4m', '0.004GB'])
    expect(parse(text), text).toBe(4_000_000);
  expect(['4MiB', '4096KiB', '1.1kB'].map(parse)).toEqual([4_194_304, 4_194_304, 1_100]);
  expect(['0xfffff', '0X400000'].map(parse)).toEqual([1_048_575, 4_194_304]);
  for (const text of ['', 'MB', '-4MB', '4s', '1kB', '2GiB']) expect(() => parse(text), text).toThrow('must be a size');
});

test.each([
  ['cluster can-stop --wait', '1d', 86_400_000],
  ['cluster can-stop --wait', '0', 0],
  ['cluster can-stop --wait', '999999h', 999_999 * 3_600_000],
  ['sessions --timeout', '0.1', 100],
  ['export --timeout', '999999.5', 999_999_500],
  ['monitor --interval', '1e1', 10_000],
  ['monitor --interval', '+5. s', 5_000],
  ['monitor --interval', '0x10', 16_000],
  ['top --duration', '168h', 604_800_000],
  ['backup run --keep', ' 2 w ', 1_209_600_000],
  ['backup run --keep', '0.001s', 1],
])('%s %s is %d ms', (name, text, ms) => {
  expect(parseOption(name, text)).toBe(ms);
});

test.each([
  ['sessions --timeout', '99ms', 'at least 100 ms'],
  ['export --timeout', '1y', 'at most 14 d'],
  ['monitor --interval', '500ms', 'at least 1 s'],
  ['monitor --interval', '121', 'at most 2 min'],
  ['top --duration', '8d', 'at most 7 d'],
  ['backup run --keep', '0d', 'at least 1 ms'],
])('%s %s is rejected with its limit', (name, text, limit) => {
  expect(() => parseOption(name, text)).toThrow(limit);
});

test('the command line passes the parsed duration to the command', () => {
  const parse = (timeout: string) => parseCliArguments(['sessions', 'zk1', '--timeout', timeout], '1');
  expect(parse('5s')).not.toMatchObject({ kind: 'end' });
  expect(parse('5s')).toEqual(parse('5'));
  expect(parse('5s')).not.toEqual(parse('5m'));
});
