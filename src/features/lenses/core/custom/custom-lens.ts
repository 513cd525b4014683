/** Creates a lens from a custom lens file. */

import { formatByteSize } from '#core/base/units.ts';
import { COMMON_LENS_TEXTS } from '../kit/texts.ts';
import type { LensQuestionAndAnswer, LensColumn, LensFinding, LensTable } from '../../contract.ts';
import { fillTemplate } from '#core/base/keyed-message.ts';
import type { LensTemplate } from '../kit/templates.ts';
import { selectJsonFields, getJsonFieldText, parseJsonTree } from '#core/filter/json-path.ts';
import { parseAddress } from '#core/model/setting-address.ts';
import { createFieldMatcher } from '#core/filter/field-matcher.ts';
import { evaluateFilterInSteps } from '#core/filter/matcher.ts';
import { unescapeValue } from '#core/filter/unescape.ts';
import { runSlicedTaskWithoutPausing } from '#core/tasks/time-slicer.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { MAX_BULK_DECODED_VALUE_BYTES } from '#core/values/decode-value.ts';
import { SECRET_MASK } from '#core/values/secrets.ts';
import { decodeValueAsText } from '#core/values/value-text.ts';
import { maskAndTruncateValue } from '../kit/fields.ts';
import { countExpectedNamesFound, type Lens, type LensNodeDescription } from '../kit/lens.ts';
import { splitPathSegments, type PathPatternCaptures } from '../kit/path-matcher.ts';
import { expandPathPattern, matchPathPattern } from '../kit/patterns.ts';
import { formatInEnglish, renderLensTemplate, formatNameList, formatLocalizedDuration } from '../kit/phrases.ts';
import type { ZnodeLookupResult } from '../kit/reader.ts';
import {
  createLensQuestionAndAnswer,
  createLensFindingFactory,
  formatNamesOrNone,
  buildLensTable,
} from '../kit/report.ts';
import type { LensZnodeMetadata, LensZnodeWithData, LensTree } from '../kit/tree.ts';
import type { CustomLensDefinition, CustomLensSelector } from './lens-file.ts';

const MAX_CONFIRMATION_NODES = 5;
const COLUMN_KINDS = new Map<string, LensColumn['kind']>([
  ['children', 'bar'],
  ['size', 'bytes'],
  ['age', 'span'],
  ['changed', 'span'],
]);

type NodeWithText = LensZnodeMetadata & { readonly text: string };
type SelectedNode = NodeWithText & { readonly captures: PathPatternCaptures };

/**
 * Creates a lens from a parsed lens file.
 *
 * @param id The ID of the lens, which is the name of its file.
 */
export function createCustomLens(id: string, file: CustomLensDefinition): Lens {
  const {
    name,
    at,
    recognise: { children, confirm },
  } = file;
  return {
    id,
    name,
    defaultPaths: at,
    markerNames: [],
    nodes: file.nodes.map(({ path, is, secret }): LensNodeDescription =>
      secret === true ? [path, is, 'secret'] : [path, is],
    ),

    async recognise(tree, names) {
      if (countExpectedNamesFound(names, children) < children.length) return null;
      const certain =
        confirm === undefined ||
        (await new CustomLensEvaluator(file, tree).select(confirm, MAX_CONFIRMATION_NODES)).length > 0;
      // The lens file's `confirm` rule names znodes that prove which product this is. If those znodes are missing, the
      // product may simply be down. If they exist but do not match the rule, the tree belongs to another product.
      if (
        !certain &&
        (await expandPathPattern(tree, confirm.path, MAX_CONFIRMATION_NODES)).some(
          ({ path }) => !tree.reader.denied.has(path),
        )
      )
        return null;
      return {
        certain,
        brief: renderLensTemplate(COMMON_LENS_TEXTS.customLens, { id }),
      };
    },

    async read(tree) {
      const evaluator = new CustomLensEvaluator(file, tree);
      // Findings come first, because they matter most if the budget runs out.
      const findings = (
        await Promise.all(file.findings.map((rule, index) => evaluator.evaluateFinding(`finding${index + 1}`, rule)))
      ).flat();
      const [tables, answers] = await Promise.all([
        Promise.all(file.tables.map((table) => evaluator.buildTable(table))),
        Promise.all(file.questions.map((question) => evaluator.answerQuestion(question))),
      ]);
      const keys = toJsonKeys(file.tables.map(({ title }) => title.en));
      const headline =
        findings.length === 0 ? null : renderLensTemplate(COMMON_LENS_TEXTS.findings, { n: findings.length });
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
 * Derives unique JSON keys from labels, for example `runs_on` from `Runs on`. A numeric key gets an underscore prefix,
 * because JavaScript objects would move numeric keys to the front.
 */
function toJsonKeys(labels: readonly string[]): string[] {
  const keys = labels.map((label) =>
    label
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]+/gu, '_')
      .replace(/^\d*$/, '_$&'),
  );
  return keys.map((key, index) => (keys.indexOf(key) === index ? key : `${key}-${index + 1}`));
}

/** Resolves the plural syntax of version 1 of the lens file, `singular | plural`. */
function selectForms({ en, translations = {} }: LensTemplate, n: number): LensTemplate {
  const select = (template: string): string => template.split(' | ')[n === 1 ? 0 : 1] ?? template;
  return {
    en: select(en),
    translations: Object.fromEntries(Object.entries(translations).map(([tag, template]) => [tag, select(template)])),
  };
}

/** Evaluates a lens file once against a tree. Each znode is read at most once. */
class CustomLensEvaluator {
  readonly #file: CustomLensDefinition;
  readonly #tree: LensTree;
  readonly #nodeCache = new Map<string, Promise<ZnodeLookupResult<NodeWithText>>>();

  constructor(file: CustomLensDefinition, tree: LensTree) {
    this.#file = file;
    this.#tree = tree;
  }

  async select({ path, where, lacks, ephemeral }: CustomLensSelector, maxPerLevel?: number): Promise<SelectedNode[]> {
    const tree = ephemeral === true ? this.#tree.live : this.#tree;
    if (tree === undefined) return [];
    const fieldMatcher = where && createFieldMatcher(where);
    const filterContext = { nowMs: tree.reader.source.atMs, zoneMinutes: 0, sessionsOf: new Map(), fieldMatcher };
    return tree.mapConcurrently(await expandPathPattern(tree, path, maxPerLevel), async (match) => {
      const node = await this.#readNode(match.path);
      if (node == null) return null;
      if (where !== undefined) {
        const kind = node.session === null ? 'persistent' : 'ephemeral';
        const unescapedText = unescapeValue(node.text)?.text;
        const steps = evaluateFilterInSteps(where, { ...node, kind, acl: null, unescapedText }, filterContext);
        const { slicer } = tree.reader.source;
        const verdict = slicer === undefined ? runSlicedTaskWithoutPausing(steps) : await slicer.run(steps);
        // Only a `field` term stays undecided here, if the data cannot be parsed.
        if (verdict === null) tree.reader.malformed.add(node.path);
        if (verdict !== true) return null;
      }
      return lacks === undefined || (await tree.stat(joinPath(node.path, lacks))) === null
        ? { ...node, captures: match.captures }
        : null;
    });
  }

  async evaluateFinding(
    code: string,
    { severity, title, text, steps, ...selection }: CustomLensDefinition['findings'][number],
  ): Promise<LensFinding[]> {
    const subjects = (await this.select(selection)).map((node) => ({
      ...node,
      name: Object.values(node.captures).join('/') || node.name,
    }));
    const texts = {
      severity,
      // The confidence is "confirmed" and not "inferred", because these znodes were actually read, and they match the
      // condition in the lens file.
      confidence: 'confirmed' as const,
      title: selectForms(title, subjects.length),
      text: selectForms(text, subjects.length),
      steps: steps.map((step) => ({ ...selectForms(step.text, subjects.length), command: step.command })),
    };
    return createLensFindingFactory({ [code]: texts })(code, subjects, ({ captures }) => captures);
  }

  async buildTable({ title, columns, ...selection }: CustomLensDefinition['tables'][number]): Promise<LensTable> {
    const keys = toJsonKeys(columns.map(({ label }) => label.en));
    const keyed = columns.map((column, index) => ({ ...column, key: keys[index] ?? '' }));
    const rows = await this.#tree.mapConcurrently(await this.select(selection), async (row) => {
      const cells: Record<string, string | number | null> = {};
      const nodes = await Promise.all(
        keyed.map(async ({ child }) => (child === undefined ? row : this.#readNode(joinPath(row.path, child)))),
      );
      for (const [index, { key, show }] of keyed.entries()) {
        const node = nodes[index];
        cells[key] = node == null ? null : this.#formatCell(show, node, row.captures);
      }
      return { path: row.path, session: row.session, cells };
    });
    return buildLensTable(
      {
        key: '',
        title,
        columns: Object.fromEntries(
          keyed.map(({ key, label, show }) => [key, { ...label, kind: COLUMN_KINDS.get(show) ?? 'mono' }]),
        ),
      },
      rows,
      (row) => row,
    );
  }

  async answerQuestion({
    ask,
    show,
    ...selection
  }: CustomLensDefinition['questions'][number]): Promise<LensQuestionAndAnswer> {
    const nodes = await this.select(selection);
    const texts = nodes
      .flatMap((node) => this.#formatCell(show, node, node.captures) ?? [])
      .map((cell) => {
        if (typeof cell === 'string' || show === 'children') return formatInEnglish(cell);
        return show === 'size' ? formatByteSize(cell) : formatLocalizedDuration(cell);
      });
    return createLensQuestionAndAnswer(
      ask,
      texts.length > 0 ? formatNameList(texts) : formatNamesOrNone([], this.#tree.reader.hasReadEverything),
      nodes[0]?.path,
    );
  }

  #readNode(path: string): Promise<ZnodeLookupResult<NodeWithText>> {
    const decode = ({ data }: LensZnodeWithData): string =>
      decodeValueAsText(data, { bytesMax: MAX_BULK_DECODED_VALUE_BYTES }).text ?? '';
    const read =
      this.#nodeCache.get(path) ?? this.#tree.read(path).then((node) => node && { ...node, text: decode(node) });
    this.#nodeCache.set(path, read);
    return read;
  }

  #formatCell(
    show: string,
    { name, path, stat, text, ageMs, unchangedMs }: NodeWithText,
    captures: PathPatternCaptures,
  ): string | number | null {
    const builtInValue = new Map(
      Object.entries({ name, children: stat.numChildren, size: stat.dataLength, age: ageMs, changed: unchangedMs }),
    ).get(show);
    if (builtInValue !== undefined) return builtInValue;
    if (show !== 'value' && !show.startsWith('$')) return fillTemplate(show, captures);
    const relativePath = path.slice(this.#tree.root.length);
    if (
      this.#file.nodes.some(
        (kind) => kind.secret === true && matchPathPattern(kind.path, splitPathSegments(relativePath)) !== null,
      )
    )
      return SECRET_MASK;
    if (show === 'value') return maskAndTruncateValue(relativePath, text);
    const json = parseJsonTree(text);
    const fields = json === null ? [] : selectJsonFields(json, parseAddress(show) ?? []);
    // A JSON path such as `$.*` does not contain the names of the fields that it selects. So check the name of each
    // selected field, and mask the value if the name suggests a secret.
    const values = fields.map((field) =>
      maskAndTruncateValue(
        field.parent?.type === 'property' ? String(field.parent.children?.[0]?.value) : '',
        getJsonFieldText(text, field),
      ),
    );
    return values.length === 0 ? null : maskAndTruncateValue(`${relativePath}/${show}`, values.join(', '));
  }
}
