/** Creates a lens from a custom lens file. */

import type { LensAnswer, LensColumn, LensFinding, LensTable } from '../../contract.ts';
import { fieldsAt, fieldText, parseJson, parseJsonPath } from '../../../../core/filter/json-path.ts';
import { verdictOn } from '../../../../core/filter/matcher.ts';
import { joinPath } from '../../../../core/model/zpath.ts';
import { UNPACKED_AMONG_MANY_BYTES_MAX } from '../../../../core/values/open-value.ts';
import { HIDDEN } from '../../../../core/values/secrets.ts';
import { valueText } from '../../../../core/values/value-text.ts';
import { shown } from '../kit/fields.ts';
import { countOf, type Lens, type NodeKind } from '../kit/lens.ts';
import { expand, matchPath, partsOf, type Captures } from '../kit/patterns.ts';
import { inLanguage, say, size, some, span } from '../kit/phrases.ts';
import type { Seen } from '../kit/reader.ts';
import { answerTo, findingsBy, namesOr, tableOf } from '../kit/report.ts';
import type { NodeFacts, Tree } from '../kit/tree.ts';
import type { LensFile, Selection } from './lens-file.ts';

const CONFIRMING_MAX = 5;
const KINDS = new Map<string, LensColumn['kind']>([
  ['children', 'bar'],
  ['size', 'bytes'],
  ['age', 'span'],
  ['changed', 'span'],
]);

type ReadNode = NodeFacts & { readonly text: string };
type Chosen = ReadNode & { readonly captures: Captures };

/** @param id The ID by which the lens is requested, which is its file's name. */
export function ownLens(id: string, file: LensFile): Lens {
  const {
    name,
    at,
    recognise: { children, confirm },
  } = file;
  return {
    id,
    name,
    usual: at,
    telltales: [],
    nodes: file.nodes.map(({ path, is, secret }): NodeKind => (secret === true ? [path, is, 'secret'] : [path, is])),

    async recognise(tree, names) {
      if (countOf(names, children) < children.length) return null;
      const certain =
        confirm === undefined || (await new OwnReading(file, tree).select(confirm, CONFIRMING_MAX)).length > 0;
      // If the confirming znodes are missing, the product may only be down. If they exist but do not match, this is
      // another product.
      if (
        !certain &&
        (await expand(tree, confirm.path, CONFIRMING_MAX)).some(({ path }) => !tree.reader.denied.has(path))
      )
        return null;
      return { certain, brief: say(['by your lens {id}', '由自定义透镜 {id} 识别'], { id }) };
    },

    async read(tree) {
      const reading = new OwnReading(file, tree);
      const findings: LensFinding[] = [];
      const tables: LensTable[] = [];
      const answers: LensAnswer[] = [];
      for (const [index, rule] of file.findings.entries())
        findings.push(...(await reading.finding(`finding${index + 1}`, rule)));
      for (const table of file.tables) tables.push(await reading.table(table));
      for (const question of file.questions) answers.push(await reading.answer(question));
      const keys = keysFor(file.tables.map(({ title }) => title[0]));
      const headline =
        findings.length === 0 ? null : say(['{n} finding | {n} findings', '发现 {n} 个问题'], { n: findings.length });
      return {
        headline,
        findings,
        answers,
        tables: tables.map((table, index) => ({ ...table, key: keys[index] ?? '' })),
      };
    },
  };
}

/**
 * Derives unique JSON keys from labels, for example `runs_on` from `Runs on`. No key is numeric, because objects order
 * numeric keys first.
 */
function keysFor(labels: readonly string[]): string[] {
  const keys = labels.map((label) =>
    label
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]+/gu, '_')
      .replace(/^\d*$/, '_$&'),
  );
  return keys.map((key, index) => (keys.indexOf(key) === index ? key : `${key}-${index + 1}`));
}

/** Evaluates a lens file once against a tree. Each znode is read at most once. */
class OwnReading {
  readonly #file: LensFile;
  readonly #tree: Tree;
  readonly #read = new Map<string, Seen<ReadNode>>();

  constructor(file: LensFile, tree: Tree) {
    this.#file = file;
    this.#tree = tree;
  }

  async select({ path, where, lacks, ephemeral }: Selection, most?: number): Promise<Chosen[]> {
    const tree = ephemeral === true ? this.#tree.live : this.#tree;
    if (tree === undefined) return [];
    const around = { nowMs: tree.reader.source.atMs, zoneMinutes: 0, sessionsOf: new Map() };
    return tree.each(await expand(tree, path, most), async (match) => {
      const node = await this.#node(match.path);
      if (node == null) return null;
      if (
        where !== undefined &&
        verdictOn(where, { ...node, kind: node.session === null ? 'persistent' : 'ephemeral', acl: null }, around) !==
          true
      )
        return null;
      return lacks === undefined || (await tree.stat(joinPath(node.path, lacks))) === null
        ? { ...node, captures: match.captures }
        : null;
    });
  }

  async finding(
    code: string,
    { tone, title, text, steps, ...selection }: LensFile['findings'][number],
  ): Promise<LensFinding[]> {
    const subjects = (await this.select(selection)).map((node) => ({
      ...node,
      name: Object.values(node.captures).join('/') || node.name,
    }));
    const texts = {
      tone,
      // The finding is confirmed, because these znodes were read and match the condition that the lens's author wrote.
      confidence: 'confirmed' as const,
      title,
      text,
      steps: steps.map((step) => (step.command === undefined ? step.text : ([...step.text, step.command] as const))),
    };
    return findingsBy({ [code]: texts })(code, subjects, ({ captures }) => captures);
  }

  async table({ title, columns, ...selection }: LensFile['tables'][number]): Promise<LensTable> {
    const keys = keysFor(columns.map(({ label }) => label[0]));
    const keyed = columns.map((column, index) => ({ ...column, key: keys[index] ?? '' }));
    const rows = await this.#tree.each(await this.select(selection), async (row) => {
      const cells: Record<string, string | number | null> = {};
      for (const { key, child, show } of keyed) {
        const node = child === undefined ? row : await this.#node(joinPath(row.path, child));
        cells[key] = node == null ? null : this.#cell(show, node, row.captures);
      }
      return { path: row.path, session: row.session, cells };
    });
    return tableOf(
      {
        key: '',
        title,
        columns: Object.fromEntries(
          keyed.map(({ key, label, show }) => [key, [...label, KINDS.get(show) ?? 'mono'] as const]),
        ),
      },
      rows,
      (row) => row,
    );
  }

  async answer({ ask, show, ...selection }: LensFile['questions'][number]): Promise<LensAnswer> {
    const nodes = await this.select(selection);
    const said = nodes
      .flatMap((node) => this.#cell(show, node, node.captures) ?? [])
      .map((cell) => {
        if (typeof cell === 'string' || show === 'children') return inLanguage(cell, 'en');
        return show === 'size' ? size(cell) : span(cell);
      });
    return answerTo(ask, said.length > 0 ? some(said) : namesOr([], this.#tree.reader.isWhole), nodes[0]?.path);
  }

  async #node(path: string): Promise<Seen<ReadNode>> {
    if (!this.#read.has(path)) {
      const node = await this.#tree.read(path);
      this.#read.set(
        path,
        node && { ...node, text: valueText(node.data, { bytesMax: UNPACKED_AMONG_MANY_BYTES_MAX }).text ?? '' },
      );
    }
    return this.#read.get(path);
  }

  #cell(
    show: string,
    { name, path, stat, text, ageMs, unchangedMs }: ReadNode,
    captures: Captures,
  ): string | number | null {
    const fact = new Map(
      Object.entries({ name, children: stat.numChildren, size: stat.dataLength, age: ageMs, changed: unchangedMs }),
    ).get(show);
    if (fact !== undefined) return fact;
    if (show !== 'value' && !show.startsWith('$')) return inLanguage(say([show, show], captures), 'en');
    const below = path.slice(this.#tree.root.length);
    if (this.#file.nodes.some((kind) => kind.secret === true && matchPath(kind.path, partsOf(below)) !== null))
      return HIDDEN;
    if (show === 'value') return shown(below, text);
    const json = parseJson(text);
    const fields = json === null ? [] : fieldsAt(json, parseJsonPath(show) ?? []);
    // A path such as `$.*` does not name its fields, so each field's own name is checked for secrets.
    const values = fields.map((field) =>
      shown(field.parent?.type === 'property' ? String(field.parent.children?.[0]?.value) : '', fieldText(text, field)),
    );
    return values.length === 0 ? null : shown(`${below}/${show}`, values.join(', '));
  }
}
