/**
 * The zk_shell commands for JSON values. They decode compressed or encoded values, and write them back in the same
 * encoding.
 */

import { isSingleAddress, parseAddress, type SettingAddress } from '#core/model/setting-address.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import type { FieldChange } from '#core/values/fields/change-fields.ts';
import type { Field } from '#core/values/fields/model.ts';
import { formatJson } from '#core/values/json-text.ts';
import { decodeValueAsText } from '#core/values/value-text.ts';
import { createUsageError, createCommandError } from '../console-error.ts';
import { toZnodeLinkSegment } from '../formats.ts';
import type { ConsoleCommandGroup, CommandInvocation } from '../invocation.ts';
import {
  changeJson,
  findJsonFields,
  getSourceText,
  parseJson,
  planJsonSet,
  type JsonDocument,
} from '../json-document.ts';
import { findGuessedEncodingOfEdit, openValueForEditing } from '../stored-values.ts';
import { forEachZnodeWithDataOrAcl } from '../traversal.ts';
import { setNodeValue } from '../writing/single-node.ts';

const decodeJsonValue = (data: Uint8Array | null): JsonDocument | null =>
  data && parseJson(decodeValueAsText(data).text?.replace(/^\ufeff/, '') ?? '');

/**
 * Parses a JSON path argument.
 *
 * @throws ConsoleError if `keys` is not a valid JSON path.
 */
function readJsonPath(keys: string): SettingAddress {
  const path = ['', '.', '$.'].includes(keys) ? [] : parseAddress(keys);
  if (path === null) throw createUsageError('badJsonPath', { keys });
  return path;
}

/**
 * Parses a JSON path argument that must select exactly one field.
 *
 * @throws ConsoleError if the path could select several fields.
 */
function readDefinitePath(keys: string): SettingAddress {
  const path = readJsonPath(keys);
  if (!isSingleAddress(path)) throw createUsageError('jsonPathNotUnique', { keys });
  return path;
}

/** Returns the content of a string without its quotes, or the source text of any other value. */
const getFieldText = (value: JsonDocument, field: Field): string =>
  field.kind === 'scalar' ? field.value : getSourceText(value, field);

/**
 * Compiles a JSON path, or a template such as `#{host}:#{port}`. The returned function gives null if a field is
 * missing. A path with `*` or `..` gives one line per match.
 */
function compileSelector(keys: string): (value: JsonDocument) => string | null {
  const pieces = keys.includes('#{') ? keys.split(/#\{([^}]*)\}/) : ['', keys];
  const template = pieces.map((piece, index) => (index % 2 === 0 ? piece : readJsonPath(piece)));
  return (value) => {
    let result = '';
    for (const piece of template) {
      if (typeof piece === 'string') {
        result += piece;
        continue;
      }
      const matches = findJsonFields(value, piece);
      if (matches.length === 0) return null;
      result += matches.map((field) => getFieldText(value, field)).join('\n');
    }
    return result;
  };
}

/**
 * Creates a console command that reads a znode's JSON value and prints the result of `format`. With `-R`, the command
 * prints one line per descendant instead, and skips those for which `format` returns null.
 */
const createPrintCommand =
  (format: (value: JsonDocument | null, call: CommandInvocation) => string | null) =>
  async (call: CommandInvocation): Promise<void> => {
    const root = call.path();
    if (call.args.isEnabled('-R', 'recursive')) {
      return forEachZnodeWithDataOrAcl(call, root, 'data', 0, (path, { data }) => {
        const text = path === root ? null : format(decodeJsonValue(data), call);
        if (text !== null) call.printResult([toZnodeLinkSegment(path), `: ${text}`], { path, text });
      });
    }
    const value = decodeJsonValue((await call.client.getData(root, call.readOptions)).data);
    const text = format(value, call);
    if (text !== null) call.printResult(text, { path: root, text });
    if (value === null || text === null)
      throw createCommandError(value === null ? 'notJson' : 'noField', { path: root, keys: call.args.text('keys') });
  };

const TYPE_PATTERNS = new Map([
  ['int', /^-?\d+$/],
  ['float', /^-?\d/],
  ['bool', /^(?:true|false)$/],
  ['json', /./],
]);

/** Converts an argument to JSON of the given type. Without a type, valid JSON is used unchanged and anything else becomes a string. */
function toJsonValue(word: string, type: string): JsonDocument {
  const text = type === 'bool' ? word.toLowerCase() : word;
  const typed = parseJson(text);
  const isString = type === 'str' || (type === '' && typed === null);
  const value = isString ? parseJson(JSON.stringify(word)) : typed;
  if (value === null || !(isString || TYPE_PATTERNS.get(type || 'json')?.test(text)))
    throw createUsageError('badJsonType', { word, type });
  return value;
}

type JsonEdit = (value: JsonDocument) => readonly FieldChange[];

/** Reads a value, applies the edits, and writes the result only if the znode still has the version that was read. */
async function applyEdits(call: CommandInvocation, edits: readonly JsonEdit[]): Promise<void> {
  const path = call.targetPath();
  const { data, stat } = await call.client.getData(path, call.readOptions);
  const { text, encode } = openValueForEditing(data, path);
  const edited = edits.reduce((current, edit) => {
    const value = parseJson(current);
    if (value === null) throw createCommandError('notJson', { path });
    return changeJson(value, edit(value), path);
  }, text);
  if (edited === text) return call.note('nothingToDo');
  const encoding = findGuessedEncodingOfEdit(data, text, edited);
  if (encoding !== null) call.warn('encodingGuessed', { path, encoding });
  await setNodeValue(call, path, encode(edited), stat.version, call.args.isEnabled('confirm') ? 'many' : 'one');
}

function createSetFieldEdit(call: CommandInvocation, [keys = '', word = '', type = '']: readonly string[]): JsonEdit {
  const path = readDefinitePath(keys);
  return (value) => {
    const change = path.length === 0 ? null : planJsonSet(value, path, toJsonValue(word, type));
    if (change === null) throw createCommandError('noField', { path: call.path(), keys });
    return [change];
  };
}

function printField(call: CommandInvocation): Promise<void> {
  const select = compileSelector(call.args.text('keys'));
  return createPrintCommand((value) => value && select(value))(call);
}

function setFields(call: CommandInvocation): Promise<void> {
  const words = call.args.texts('keys,value,type');
  if (words.length % 3 !== 0)
    throw createUsageError('missingWord', { name: words.length % 3 === 1 ? 'value' : 'type' });
  return applyEdits(
    call,
    Array.from({ length: words.length / 3 }, (_, at) => createSetFieldEdit(call, words.slice(3 * at, 3 * at + 3))),
  );
}

function editArray(call: CommandInvocation): Promise<void> {
  const { args } = call;
  const path = readDefinitePath(args.text('keys'));
  const item = toJsonValue(args.text('value'), args.text('type'));
  const normalize = (value: JsonDocument, field: Field): string | null =>
    field.kind === 'scalar' && field.type === 'string'
      ? JSON.stringify(field.value)
      : formatJson(getSourceText(value, field));

  const edit: JsonEdit = (value) => {
    const [list] = findJsonFields(value, path);
    if (list?.kind !== 'list') throw createCommandError('noList', { path: call.path(), keys: args.text('keys') });
    if (call.name === 'json_append')
      return [{ kind: 'add', parent: list, keys: [], value: { kind: 'copied', source: item, field: item.root } }];

    const wanted = normalize(item, item.root);
    const matching = list.items.filter((each) => normalize(value, each) === wanted);
    return (args.isEnabled('remove_all') ? matching : matching.slice(0, 1)).map((field) => ({ kind: 'remove', field }));
  };
  return applyEdits(call, [edit]);
}

/** Groups the children of a znode by the value of a JSON field. */
async function groupChildrenByValue(call: CommandInvocation): Promise<Map<string, string[]>> {
  const root = call.path();
  const keys = call.args.text('keys');
  const select = compileSelector(keys);
  const groups = new Map<string, string[]>();
  await forEachZnodeWithDataOrAcl(call, root, 'data', 1, (path, { data }) => {
    if (path === root || !getZnodeName(path).startsWith(call.args.text('prefix'))) return;
    const value = decodeJsonValue(data);
    const text = value && select(value);
    if (text !== null)
      groups
        .set(text, groups.get(text) ?? [])
        .get(text)
        ?.push(path);
    else if (call.args.isEnabled('report_errors')) call.note(value === null ? 'notJson' : 'noField', { path, keys });
  });
  return groups;
}

async function countValues(call: CommandInvocation): Promise<void> {
  const { args } = call;
  const top = args.integer(0, 'top') || Infinity;
  const minCount = args.integer(0, 'minfreq') ?? 1;
  const order = !args.has('reverse') || args.isEnabled('reverse') ? -1 : 1;
  const counted = [...(await groupChildrenByValue(call))]
    .map(([value, { length: count }]) => ({ value, count }))
    .filter(({ count }) => count >= minCount);
  if (args.isEnabled('print_path') && counted.length > 0) call.printResult([toZnodeLinkSegment(call.path())], null);
  for (const each of counted.sort((a, b) => order * (a.count - b.count)).slice(0, top))
    call.printResult(`${escapeForDisplay(each.value)} = ${each.count}`, each);
}

async function printDuplicates(call: CommandInvocation): Promise<void> {
  for (const [value, paths] of await groupChildrenByValue(call)) {
    for (const path of paths.length > 1 ? paths.sort().slice(call.args.isEnabled('first') ? 0 : 1) : [])
      call.printResult([toZnodeLinkSegment(path)], { path, value });
  }
}

export const jsonConsoleCommands: ConsoleCommandGroup = {
  json_valid: {
    usage: '[-R] path',
    older: 'recursive',
    run: createPrintCommand((value) => (value === null ? 'no.' : 'yes.')),
  },
  json_cat: {
    usage: '[-R] path',
    older: 'recursive',
    run: createPrintCommand((value) => value && formatJson(getSourceText(value, value.root))),
  },
  json_get: { usage: '[-R] path keys', older: 'recursive', run: printField },
  json_set: {
    usage: 'path keys value [type]',
    older: 'confirm',
    needs: 'write',
    run: (call) =>
      applyEdits(call, [
        createSetFieldEdit(
          call,
          ['keys', 'value', 'type'].map((name) => call.args.text(name)),
        ),
      ]),
  },
  json_set_many: { usage: 'path keys,value,type...', needs: 'write', run: setFields },
  json_append: { usage: 'path keys value [type]', older: 'confirm', needs: 'write', run: editArray },
  json_remove: { usage: 'path keys value [type] [remove_all]', older: 'confirm', needs: 'write', run: editArray },
  json_count_values: {
    usage: 'path keys [top] [minfreq]',
    older: 'reverse report_errors print_path',
    run: countValues,
  },
  json_dupes_for_keys: { usage: 'path keys [prefix]', older: 'report_errors first', run: printDuplicates },
};
