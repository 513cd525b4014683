/**
 * Finds the parts of a value for which a search has found it. After `field $.db.host = db-7`, the host of another
 * profile in the same value is not what the user is about to change.
 */

import { listFilterConditions, type FieldCondition, type NodeFilter } from '#core/filter/filter.ts';
import { testFieldValue } from '#core/filter/matcher.ts';
import type { TimeSlicedTask } from '#core/tasks/time-slicer.ts';
import type { Field } from '#core/values/fields/model.ts';
import type { Settings } from '#core/values/fields/read-settings.ts';
import { selectFields } from '#core/values/fields/select-fields.ts';

export interface SearchMatches {
  /** The documents that satisfy the filter's conditions on fields. */
  readonly documents: readonly Field[];
  /** The fields of those documents that the filter has examined and not matched. */
  readonly unmatched: ReadonlySet<Field>;
}

/** Null means that a condition says nothing about this part of the value. */
type Verdict = boolean | null;
/** The result of a condition for each field that it has examined. */
type TermResults = ReadonlyMap<Field, boolean>;

export function* findSearchMatches(settings: Settings, filter: NodeFilter): TimeSlicedTask<SearchMatches> {
  const byTerm = new Map<FieldCondition, Map<Field, TermResults>>();
  for (const term of listFilterConditions(filter).filter((each) => each.on === 'field')) {
    const byDocument = new Map<Field, TermResults>();
    for (const root of settings.documents) {
      const results = yield* testTerm(settings, root, term);
      if (results.size > 0) byDocument.set(root, results);
    }
    byTerm.set(term, byDocument);
  }

  // A document that lacks a field may get it from another one, so only the whole value can lack it.
  const judgeDocument = (root: Field, term: FieldCondition): Verdict => {
    const results = byTerm.get(term)?.get(root);
    if (results === undefined) return byTerm.get(term)?.size === 0 ? false : null;
    return [...results.values()].includes(true);
  };

  const documents: Field[] = [];
  const unmatched = new Set<Field>();
  for (const root of settings.documents) {
    const verdicts = new Map([...byTerm.keys()].map((term) => [term, judgeDocument(root, term)]));
    if (evaluate(filter, (term) => verdicts.get(term) ?? null) !== true) continue;
    documents.push(root);

    const examined = [...byTerm.values()].flatMap((byDocument) => [...(byDocument.get(root)?.keys() ?? [])]);
    for (const field of examined) {
      const judge = (term: FieldCondition): Verdict => byTerm.get(term)?.get(root)?.get(field) ?? null;
      if (evaluate(filter, judge) === false) unmatched.add(field);
    }
    yield;
  }
  return { documents, unmatched };
}

function* testTerm({ text }: Settings, root: Field, term: FieldCondition): TimeSlicedTask<TermResults> {
  const results = new Map<Field, boolean>();
  for (const { field } of (yield* selectFields(root, term.path)) ?? []) {
    const value = field.kind === 'scalar' ? field.value : text.slice(field.range.start, field.range.end);
    results.set(field, (yield* testFieldValue(term, value)) === true);
  }
  return results;
}

/** Leaves out the conditions that have no verdict, such as those on a znode's name. */
function evaluate(filter: NodeFilter, judge: (term: FieldCondition) => Verdict): Verdict {
  if (!('of' in filter)) return filter.on === 'field' ? judge(filter) : null;

  const verdicts = filter.of.map((each) => evaluate(each, judge)).filter((verdict) => verdict !== null);
  if (verdicts.length === 0) return null;
  if (filter.on === 'not') return !verdicts[0];
  return filter.on === 'all' ? !verdicts.includes(false) : verdicts.includes(true);
}
