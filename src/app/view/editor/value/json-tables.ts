/**
 * Finds collections of similar objects in JSON text and presents them as tables. Cells keep their source text, so that
 * long numbers lose no digits.
 */

import { fieldText, parseJson, type JsonNode } from '../../../../core/filter/json-path.ts';

export interface JsonRow {
  /** The row's array index, or its property name in the parent object. */
  readonly key: string;
  readonly cells: ReadonlyMap<string, string>;
}

export interface JsonTable {
  /** The JSON path of the collection, such as `$.shards.replicas`. */
  readonly path: string;
  readonly columns: readonly string[];
  readonly rows: readonly JsonRow[];
}

export const TABLE_UNITS_MAX = 2_000_000;
const LONG_UNITS = 50_000;
const COLUMNS_MAX = 60;
const TABLES_MAX = 50;
const DEPTH_MAX = 8;

function membersOf({ type, children = [] }: JsonNode): (readonly [string, JsonNode])[] {
  if (type === 'array') return children.map((item, at) => [String(at), item]);
  return children.flatMap(({ children: [name, value] = [] }) =>
    value === undefined ? [] : [[String(name?.value), value] as const],
  );
}

/**
 * Returns the columns for a list of objects, or null if the objects are too different. More than half of the table's
 * cells must be filled.
 *
 * @param names The property names of each object.
 */
function columnsOf(names: readonly (readonly string[])[]): string[] | null {
  const filled = names.flat();
  const columns = [...new Set(filled)];
  return columns.length <= COLUMNS_MAX && 2 * filled.length > columns.length * names.length ? columns : null;
}

function tableOf(text: string, path: string, members: ReturnType<typeof membersOf>): JsonTable | null {
  if (members.length < 2 || members.some(([, { type }]) => type !== 'object')) return null;
  const rows = members.map(([key, row]) => ({
    key,
    cells: new Map(membersOf(row).map(([name, value]) => [name, fieldText(text, value)])),
  }));
  const columns = columnsOf(rows.map(({ cells }) => [...cells.keys()]));
  return columns === null ? null : { path, columns, rows };
}

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function holdsTable(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const members: unknown[] = Object.values(value);
  if (members.length >= 2 && members.every(isObject) && columnsOf(members.map((row) => Object.keys(row))) !== null)
    return true;
  return depth < DEPTH_MAX && members.some((member) => holdsTable(member, depth + 1));
}

/**
 * Returns whether `findJsonTables` would find a table. Long texts are checked with `JSON.parse`, which is much faster
 * but counts a duplicate key only once.
 */
export function hasJsonTable(text: string): boolean {
  if (text.length < LONG_UNITS || text.length > TABLE_UNITS_MAX) return jsonTables(text).length > 0;
  try {
    return holdsTable(JSON.parse(text), 0);
  } catch {
    return false;
  }
}

/**
 * Returns a table for each array or object whose members are similar objects. The table with the most rows comes first.
 */
export function jsonTables(text: string): JsonTable[] {
  const tables: JsonTable[] = [];
  function visit(node: JsonNode, path: string, depth: number): void {
    const members = membersOf(node);
    const table = tableOf(text, path, members);
    if (table !== null) tables.push(table);
    for (const [key, member] of depth < DEPTH_MAX ? members : []) {
      if (member.children !== undefined)
        visit(member, node.type === 'array' ? `${path}[${key}]` : `${path}.${key}`, depth + 1);
    }
  }
  const root = text.length > TABLE_UNITS_MAX ? null : parseJson(text);
  if (root !== null) visit(root, '$', 0);
  return tables.sort((a, b) => b.rows.length - a.rows.length).slice(0, TABLES_MAX);
}
