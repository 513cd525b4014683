/** Runs the membership planners on a model of Apache's servers, with random ensembles, changes and interruptions. */
// @module-tag slow

import { expect, test } from 'vitest';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import type { QuorumVerifier } from '#core/model/quorum.ts';
import type { MemberChange } from '#features/maintenance/contract/members.ts';
import { getFinalStage, toResumableChange } from '#features/maintenance/core/members/change.ts';
import {
  formatMemberConfiguration,
  parseMemberConfiguration,
} from '#features/maintenance/core/members/configuration.ts';
import { summarizeQuorum } from '#features/maintenance/core/members/quorum-summary.ts';
import { parseMembershipText } from '#server/replication/quorum/membership.ts';
import { pickValueForRegularOrSoakRun } from '#test/support/soak.ts';
import { lineOf, listLines, ModelEnsemble } from './model-ensemble.ts';

const SEEDS = pickValueForRegularOrSoakRun({ regular: 40, soak: 1_000 });
type Pick = (bound: number) => number;

function createLines(pick: Pick): { lines: string[]; voters: number; groups: number } {
  const voters = 1 + pick(7);
  const groups = pick(3) === 0 ? 1 + pick(Math.min(3, voters)) : 0;
  const ids = Array.from({ length: voters }, (_, index) => index + 1);
  const grouping = Array.from({ length: groups }, (_, group) => ids.filter((id) => id % groups === group));
  const lines = [
    ...listLines(voters),
    lineOf(8, 'observer'),
    ...grouping.map((members, group) => `group.${group}=${members.join(':')}`),
    ...grouping.flat().map((id) => `weight.${id}=${id === 1 ? 1 : [1, 1, 1, 2, 0][pick(5)]}`),
  ];
  return { lines, voters, groups };
}

function createChange(pick: Pick, voters: number, groups: number): MemberChange {
  const id = BigInt(pick(6) === 0 ? 8 : 1 + pick(voters));
  const isObserver = pick(6) === 0;
  const line = lineOf(9, isObserver ? 'observer' : 'participant');
  const placement = groups === 0 ? {} : { group: BigInt(pick(groups + 1)), weight: BigInt(1 + pick(3)) };
  const changes: MemberChange[] = [
    { kind: 'add', line, ...(isObserver ? {} : placement) },
    { kind: 'remove', id },
    { kind: 'replace', id, line, ...(isObserver ? {} : placement) },
    { kind: 'promote', id: 8n, ...placement },
  ];
  return changes[pick(4)] as MemberChange;
}

const listSubsets = (ids: readonly bigint[]): bigint[][] =>
  ids.reduce<bigint[][]>((subsets, id) => subsets.flatMap((subset) => [subset, [...subset, id]]), [[]]);

function haveDisjointQuorums(a: QuorumVerifier, b: QuorumVerifier): boolean {
  const all = [...new Set([...a.voters, ...b.voters])];
  return listSubsets(all).some(
    (ids) => a.hasQuorum(new Set(ids)) && b.hasQuorum(new Set(all.filter((id) => !ids.includes(id)))),
  );
}

/** Follows the planner to its end, and checks both invariants after every stop and start. */
function runScenario(seed: number, isDynamic: boolean): string {
  const random = createSeededRandom(seed);
  const pick: Pick = (bound) => randomIntBelow(random, bound);
  const { lines, voters, groups } = createLines(pick);
  let change = createChange(pick, voters, groups);
  const ensemble = new ModelEnsemble(lines, isDynamic, (candidates) => candidates[pick(candidates.length)]);
  if (pick(3) === 0) ensemble.stop('id' in change && pick(2) === 0 ? change.id : BigInt(1 + pick(voters)));
  const { progress } = ensemble.plan(change);
  if (progress === null) return 'impossible';
  const target = getFinalStage(progress.stages);
  change = toResumableChange(change, target);
  const checked = new Set<string>();
  const assertSafe = (): void => {
    expect(ensemble.leader, `seed ${seed} lost the quorum`).not.toBeNull();
    const inUse = new Map([...ensemble.servers.values()].map(({ text, membership }) => [text, membership.verifier]));
    for (const [first, a] of inUse)
      for (const [second, b] of inUse) {
        if (first >= second || checked.has(first + second)) continue;
        checked.add(first + second);
        if (!isDynamic) expect(haveDisjointQuorums(a, b), `seed ${seed} has disjoint quorums`).toBe(false);
      }
  };
  for (let steps = 0; steps < 200; steps++) {
    const { next } = ensemble.plan(change);
    if (next.kind === 'refused') expect(steps, `seed ${seed} was refused midway: ${next.message.text}`).toBe(0);
    // A joiner that has only been started is not a member yet, so waiting after that step changes nothing.
    if (next.kind === 'wait')
      expect(steps, `seed ${seed} is stuck: ${next.message.text}`).toBeLessThan(isDynamic ? 2 : 1);
    if (next.kind === 'refused' || next.kind === 'wait') return next.kind;
    if (next.kind === 'done') {
      const texts = target.members.flatMap(({ id }) => ensemble.servers.get(id)?.text ?? (isDynamic ? [] : 'down'));
      expect(new Set(texts), `seed ${seed}`).toEqual(new Set([formatMemberConfiguration(target)]));
      if (change.kind === 'remove' || change.kind === 'replace') ensemble.stop(change.id);
      assertSafe();
      return 'done';
    }
    if (next.kind === 'reconfig') ensemble.reconfigure(next.configuration, next.fromVersion);
    else if (!('host' in next)) ensemble.zxid++;
    else {
      ensemble.stop(next.id);
      assertSafe();
      // An interrupted command leaves the server stopped.
      if (pick(4) === 0) continue;
      ensemble.start(next.id, next.configuration);
      expect(ensemble.servers.get(next.id)?.isServing, `seed ${seed} cannot rejoin`).toBe(true);
    }
    assertSafe();
    if (pick(8) === 0) ensemble.elect();
  }
  throw new Error(`seed ${seed} does not end`);
}

test.each([
  ['restarts', false],
  ['reconfig', true],
])('a change with %s never loses the quorum or allows two disjoint quorums', (_method, isDynamic) => {
  const outcomes = Array.from({ length: SEEDS }, (_, seed) => runScenario(seed + 1, isDynamic));
  expect(outcomes.filter((outcome) => outcome === 'done').length).toBeGreaterThan(SEEDS / 3);
});

test('the number of tolerated failures equals that of an exhaustive search', () => {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const random = createSeededRandom(seed);
    const text = createLines((bound) => randomIntBelow(random, bound)).lines.join('\n');
    const { verifier } = parseMembershipText(text, { standaloneEnabled: false });
    const survivors = listSubsets([...verifier.voters]).filter((ids) => !verifier.hasQuorum(new Set(ids)));
    const tolerated = verifier.voters.size - Math.max(...survivors.map((ids) => ids.length)) - 1;
    const configuration = parseMemberConfiguration(text);
    expect(configuration && summarizeQuorum(configuration).toleratedFailures, text).toBe(tolerated);
  }
});
