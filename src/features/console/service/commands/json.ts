/**
 * The zk_shell commands for JSON values. They decode compressed or encoded values, and write them back in the same
 * encoding.
 */

import {
  fieldsAt,
  fieldText,
  isDefinitePath,
  parseJson,
  parseJsonPath,
  type JsonNode,
  type JsonPath,
} from '../../../../core/filter/json-path.ts';
import { visible } from '../../../../core/model/visible-text.ts';
import { nodeName } from '../../../../core/model/zpath.ts';
import { formatJson } from '../../../../core/values/json-text.ts';
import { valueText } from '../../../../core/values/value-text.ts';
import { misuse, refusal } from '../console-error.ts';
import { pathPart } from '../formats.ts';
import type { CommandGroup, Invocation } from '../invocation.ts';
import { fieldAt, findDottedKey, sourceOf, withField, withMember, withoutItems } from '../json-edits.ts';
import { editableValue, findGuessedEncoding } from '../stored-values.ts';
import { eachRecord } from '../walking.ts';
import { setValue } from '../writing/one-node.ts';

interface JsonValue {
  readonly text: string;
  readonly root: JsonNode;
}

function parsed(text: string): JsonValue | null {
  try {
    JSON.parse(text);
  } catch {
    return null;
  }
  // Wrap the text in an array, so that a top-level string or number is parsed as well.
  const [root] = parseJson(`[${text}]`)?.children ?? [];
  return root === undefined ? null : { text: `[${text}]`, root };
}

const jsonIn = (data: Uint8Array | null): JsonValue | null =>
  data && parsed(valueText(data).text?.replace(/^\ufeff/, '') ?? '');

/** @throws ConsoleError if `keys` is not a valid JSON path. */
function readJsonPath(keys: string): JsonPath {
  const path = ['', '.', '$.'].includes(keys) ? [] : parseJsonPath(keys);
  if (path === null) throw misuse('badJsonPath', { keys });
  return path;
}

/** @throws ConsoleError unless the JSON path selects exactly one field. */
function readDefinitePath(keys: string): JsonPath {
  const path = readJsonPath(keys);
  if (!isDefinitePath(path)) throw misuse('jsonPathNotUnique', { keys });
  return path;
}

/**
 * Compiles a JSON path, or a template such as `#{host}:#{port}`. The returned function gives null if a field is
 * missing. A path with `*` or `..` gives one line per match.
 */
function compileSelector(keys: string): (value: JsonValue) => string | null {
  const pieces = keys.includes('#{') ? keys.split(/#\{([^}]*)\}/) : ['', keys];
  const template = pieces.map((piece, index) => (index % 2 === 0 ? piece : readJsonPath(piece)));
  return ({ text, root }) => {
    let result = '';
    for (const piece of template) {
      if (typeof piece === 'string') {
        result += piece;
        continue;
      }
      const matches = isDefinitePath(piece) ? [fieldAt(root, piece) ?? []].flat() : fieldsAt(root, piece);
      if (matches.length === 0) return null;
      result += matches.map((field) => fieldText(text, field)).join('\n');
    }
    return result;
  };
}

/**
 * Creates a command that prints `format(value)` for one znode. With `-R`, it prints a line for each descendant for
 * which the result is not null.
 */
const printing =
  (textOf: (value: JsonValue | null, call: Invocation) => string | null) =>
  async (call: Invocation): Promise<void> => {
    const root = call.path();
    if (call.args.on('-R', 'recursive')) {
      return eachRecord(call, root, 'data', 0, (path, { data }) => {
        const text = path === root ? null : textOf(jsonIn(data), call);
        if (text !== null) call.result([pathPart(path), `: ${text}`], { path, text });
      });
    }
    const value = jsonIn((await call.client.getData(root, call.reading)).data);
    const text = textOf(value, call);
    if (text !== null) call.result(text, { path: root, text });
    if (value === null || text === null)
      throw refusal(value === null ? 'notJson' : 'noField', { path: root, keys: call.args.text('keys') });
  };

const FORMS = new Map([
  ['int', /^-?\d+$/],
  ['float', /^-?\d/],
  ['bool', /^(?:true|false)$/],
  ['json', /./],
]);

/**
 * Converts an argument to a JSON literal of the given type. Without a type, valid JSON is used unchanged and anything
 * else becomes a string.
 */
function literalOf(word: string, type: string): string {
  const text = type === 'bool' ? word.toLowerCase() : word;
  const isJson = parsed(text) !== null;
  if (type === 'str' || (type === '' && !isJson)) return JSON.stringify(word);
  if (!isJson || FORMS.get(type || 'json')?.test(text) !== true) throw misuse('badJsonType', { word, type });
  return text;
}

type JsonEdit = (value: JsonValue) => string;

/**
 * Removes the ASCII characters, because they have the same bytes in all encodings that can be confused with each other.
 */
const nonAscii = (text: string): string => text.replace(/\p{ASCII}/gu, '');

/** Reads a value, applies the edits, and writes the result only if the znode still has the version that was read. */
async function change(call: Invocation, edits: readonly JsonEdit[]): Promise<void> {
  const path = call.target();
  const { data, stat } = await call.client.getData(path, call.reading);
  const { text, encode } = editableValue(data, path);
  const edited = edits.reduce((sofar, edit) => {
    const value = parsed(sofar);
    if (value === null) throw refusal('notJson', { path });
    return edit(value).slice(1, -1);
  }, text);
  if (edited === text) return call.note('nothingToDo');
  const encoding = nonAscii(edited) === nonAscii(text) ? null : findGuessedEncoding(data);
  if (encoding !== null) call.warn('encodingGuessed', { path, encoding });
  await setValue(call, path, encode(edited), stat.version, call.args.on('confirm') ? 'many' : 'one');
}

function setting(call: Invocation, [keys = '', word = '', type = '']: readonly string[]): JsonEdit {
  const path = readDefinitePath(keys);
  return ({ text, root }) => {
    const edited = path.length === 0 ? null : withField(text, root, path, literalOf(word, type));
    if (edited === null) throw refusal('noField', { path: call.path(), keys });
    const dottedKey = fieldAt(root, path) === undefined ? findDottedKey(root, path) : null;
    if (dottedKey !== null) call.warn('dottedKeyExists', { keys, key: JSON.stringify(dottedKey) });
    return edited;
  };
}

function printField(call: Invocation): Promise<void> {
  const select = compileSelector(call.args.text('keys'));
  return printing((value) => value && select(value))(call);
}

function setMany(call: Invocation): Promise<void> {
  const words = call.args.texts('keys,value,type');
  if (words.length % 3 !== 0) throw misuse('missingWord', { name: words.length % 3 === 1 ? 'value' : 'type' });
  return change(
    call,
    Array.from({ length: words.length / 3 }, (_, at) => setting(call, words.slice(3 * at, 3 * at + 3))),
  );
}

function changeList(call: Invocation): Promise<void> {
  const { args } = call;
  const path = readDefinitePath(args.text('keys'));
  const literal = literalOf(args.text('value'), args.text('type'));
  const alike = ({ text, root }: JsonValue): string | null =>
    root.type === 'string' ? JSON.stringify(root.value) : formatJson(sourceOf(text, root));
  return change(call, [
    ({ text, root }) => {
      const list = fieldAt(root, path);
      if (list?.type !== 'array') throw refusal('noList', { path: call.path(), keys: args.text('keys') });
      if (call.name === 'json_append') return withMember(text, list, literal);
      const wanted = alike(parsed(literal) as JsonValue);
      const going = (list.children ?? []).filter((item) => alike({ text, root: item }) === wanted);
      return going.length === 0
        ? text
        : withoutItems(text, list, new Set(args.on('remove_all') ? going : going.slice(0, 1)));
    },
  ]);
}

/** Groups the children of a znode by the value of a JSON field. */
async function childrenByValue(call: Invocation): Promise<Map<string, string[]>> {
  const root = call.path();
  const keys = call.args.text('keys');
  const select = compileSelector(keys);
  const groups = new Map<string, string[]>();
  await eachRecord(call, root, 'data', 1, (path, { data }) => {
    if (path === root || !nodeName(path).startsWith(call.args.text('prefix'))) return;
    const value = jsonIn(data);
    const text = value && select(value);
    if (text !== null)
      groups
        .set(text, groups.get(text) ?? [])
        .get(text)
        ?.push(path);
    else if (call.args.on('report_errors')) call.note(value === null ? 'notJson' : 'noField', { path, keys });
  });
  return groups;
}

async function countValues(call: Invocation): Promise<void> {
  const { args } = call;
  const top = args.integer(0, 'top') || Infinity;
  const least = args.integer(0, 'minfreq') ?? 1;
  const order = !args.has('reverse') || args.on('reverse') ? -1 : 1;
  const counted = [...(await childrenByValue(call))]
    .map(([value, { length: count }]) => ({ value, count }))
    .filter(({ count }) => count >= least);
  if (args.on('print_path') && counted.length > 0) call.result([pathPart(call.path())], null);
  for (const each of counted.sort((a, b) => order * (a.count - b.count)).slice(0, top))
    call.result(`${visible(each.value)} = ${each.count}`, each);
}

async function duplicates(call: Invocation): Promise<void> {
  for (const [value, paths] of await childrenByValue(call)) {
    for (const path of paths.length > 1 ? paths.sort().slice(call.args.on('first') ? 0 : 1) : [])
      call.result([pathPart(path)], { path, value });
  }
}

export const jsonCommands: CommandGroup = {
  json_valid: { usage: '[-R] path', older: 'recursive', run: printing((value) => (value === null ? 'no.' : 'yes.')) },
  json_cat: {
    usage: '[-R] path',
    older: 'recursive',
    run: printing((value) => value && formatJson(sourceOf(value.text, value.root))),
  },
  json_get: { usage: '[-R] path keys', older: 'recursive', run: printField },
  json_set: {
    usage: 'path keys value [type]',
    older: 'confirm',
    needs: 'write',
    run: (call) =>
      change(call, [
        setting(
          call,
          ['keys', 'value', 'type'].map((name) => call.args.text(name)),
        ),
      ]),
  },
  json_set_many: { usage: 'path keys,value,type...', needs: 'write', run: setMany },
  json_append: { usage: 'path keys value [type]', older: 'confirm', needs: 'write', run: changeList },
  json_remove: { usage: 'path keys value [type] [remove_all]', older: 'confirm', needs: 'write', run: changeList },
  json_count_values: {
    usage: 'path keys [top] [minfreq]',
    older: 'reverse report_errors print_path',
    run: countValues,
  },
  json_dupes_for_keys: { usage: 'path keys [prefix]', older: 'report_errors first', run: duplicates },
};
