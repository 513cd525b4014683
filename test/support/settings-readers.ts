/** Reads settings with the parsers that applications use, and checks copied settings against them. */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { runSlicedTaskWithoutPausing } from '#core/tasks/time-slicer.ts';
import { copySettings, diffSettings, type SettingDifference } from '#core/values/fields/diff-settings.ts';
import type { SettingsSyntax } from '#core/values/fields/read-settings.ts';
import { resolveClasspath } from './maven.ts';
import { requirePrerequisites } from './requirements.ts';

/** The values by document number and key, as in `1 db.hosts[0]`. It is null if the reader rejects the text. */
type FlatSettings = Record<string, string> | null;

export interface SettingsText {
  readonly syntax: SettingsSyntax;
  readonly text: string;
}

export interface ApplicationReading {
  /** By SnakeYAML, `java.util.Properties` or `JSON.parse`. A value starts with its type. */
  readonly plain: FlatSettings;
  readonly spring: FlatSettings;
}

const LIBRARIES = ['org.springframework.boot:spring-boot:3.5.0', 'org.yaml:snakeyaml:2.4'];

function parseLine(line = '!'): FlatSettings {
  if (line === '!') return null;
  const texts = line === '' ? [] : line.split(',').map((each) => Buffer.from(each, 'base64').toString());
  return Object.fromEntries(texts.flatMap((key, at) => (at % 2 === 0 ? [[key, texts[at + 1]!]] : [])));
}

function flattenJson(key: string, value: unknown): [string, string][] {
  const isRoot = key === '1 ';
  const children = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  if (children.length === 0) return isRoot ? [] : [[key, JSON.stringify(value)]];

  const toKey = (name: string) => (Array.isArray(value) ? `${key}[${name}]` : `${key}${isRoot ? '' : '.'}${name}`);
  return children.flatMap(([name, child]) => flattenJson(toKey(name), child));
}

/** Reads all texts in one JVM. */
export async function readAsApplications(texts: readonly SettingsText[]): Promise<ApplicationReading[]> {
  const { java } = requirePrerequisites('java', 'maven');
  const source = fileURLToPath(new URL('SettingsReaders.java', import.meta.url));
  const args = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-cp', await resolveClasspath(LIBRARIES), source];
  const toLine = ({ syntax, text }: SettingsText) => `${syntax} ${btoa(Buffer.from(text).toString('latin1'))}\n`;
  const input = texts.map((each) => toLine(each.syntax === 'json' ? { ...each, text: '' } : each)).join('');
  // A synchronous call would let the caller's ZooKeeper sessions expire.
  const running = promisify(execFile)(java.command, args, { maxBuffer: 400e6 });
  running.child.stdin?.end(input);
  const lines = (await running).stdout.split(/\r?\n/);

  return texts.map(({ syntax, text }, at) =>
    syntax === 'json'
      ? { plain: Object.fromEntries(flattenJson('1 ', JSON.parse(text))), spring: {} }
      : { plain: parseLine(lines[2 * at]), spring: parseLine(lines[2 * at + 1]) },
  );
}

export interface SettingsCopy extends SettingsText {
  readonly source: string;
  readonly target: string;
  /** Null if all settings were copied. */
  readonly setting: SettingDifference | null;
}

/** Copies each differing setting alone, and then all. Throws if that is refused, or leaves a difference. */
export function copyEachSetting(source: string, target: string): SettingsCopy[] {
  const diff = runSlicedTaskWithoutPausing(diffSettings(source, target));
  if (!diff.isComparable) return [];

  return [...diff.differences, null].map((setting) => {
    const ids = (setting ? [setting] : diff.differences).map(({ id }) => id);
    const result = runSlicedTaskWithoutPausing(copySettings(source, target, ids));
    if ('reason' in result) throw new Error(JSON.stringify({ result, key: setting?.key, source, target }));

    const rest = setting === null ? runSlicedTaskWithoutPausing(diffSettings(source, result.text)) : null;
    if (rest?.isComparable && rest.differences.length > 0) throw new Error(JSON.stringify({ rest, source, target }));
    return { syntax: diff.syntax, text: result.text, source, target, setting };
  });
}

/** Whether the copy changed its own setting to the source's value, and no other setting. */
function changesOnly(setting: SettingDifference, [source, target, result]: Record<string, string>[]): boolean {
  const omitItems = (key: string): string => key.replace(/\[(?:\d+|\w+=[^\]]*)\]/g, '[]');
  // A new or a removed item shifts the indexes of its whole list.
  const own = omitItems(setting.key).replace(/\[\]$|^\$$/, '');
  const isOwn = (key: string): boolean => {
    const name = omitItems(key.replace(/^\d+ /, ''));
    return own === '' || name === own || name.startsWith(`${own}.`) || name.startsWith(`${own}[`);
  };

  const changed = Object.keys({ ...target, ...result }).filter((key) => target![key] !== result![key]);
  const hasOtherIndexes = setting.key.includes('=');
  return changed.length > 0 && changed.every((key) => isOwn(key) && (hasOtherIndexes || result![key] === source![key]));
}

/** Returns the copies that an application reads otherwise than intended. A reader must accept both sides to count. */
export async function findWrongCopies(copies: readonly SettingsCopy[]) {
  const toTexts = ({ syntax, source, target, text }: SettingsCopy) =>
    [source, target, text].map((each) => ({ syntax, text: each }));
  const texts = [...new Map(copies.flatMap(toTexts).map((each) => [each.text, each])).values()];
  const readings = new Map((await readAsApplications(texts)).map((reading, at) => [texts[at]!.text, reading]));

  let checkedCount = 0;
  const wrong = copies.filter((copy) => {
    const [source, target, result] = toTexts(copy).map(({ text }) => readings.get(text)!);
    if (!source?.plain || !target?.plain) return false;
    checkedCount++;

    const isReadBySpring = source.spring !== null && target.spring !== null;
    if (!result?.plain || (isReadBySpring && result.spring === null)) return true;
    if (copy.setting !== null) return !changesOnly(copy.setting, [source.plain, target.plain, result.plain]);
    return (
      !isDeepStrictEqual(result.plain, source.plain) ||
      (isReadBySpring && !isDeepStrictEqual(result.spring, source.spring))
    );
  });

  return { wrong, checkedCount };
}
