/** Tests the steps, warnings and refusals of particular membership changes. */

import { expect, test } from 'vitest';
import type { MemberChange } from '#features/maintenance/contract/members.ts';
import { validateMemberChange } from '#features/maintenance/core/members/change.ts';
import { describeNoChange } from '#features/maintenance/core/members/plan.ts';
import { previewMemberChange } from '#features/maintenance/core/members/preview.ts';
import type { ObservedServer } from '#features/maintenance/core/observation.ts';
import { lineOf, listLines, ModelEnsemble } from './model-ensemble.ts';

const ADD: MemberChange = { kind: 'add', line: lineOf(4) };
const toName = ({ key }: { key: string }): string => key.replace('maintenanceMembers.', '');

function preview(ensemble: ModelEnsemble, change: MemberChange, release = '3.9.4') {
  const { progress, next } = ensemble.plan(change);
  if (progress === null) throw new Error(next.message.text);
  const details = { releases: new Map([[1n, release]]), isConfEnabled: false, joinerPort: 2181 };
  const { steps, warnings, notes, ...rest } = previewMemberChange(progress, details);
  const describe = (step: (typeof steps)[number]): string =>
    'host' in step ? `${step.kind} ${step.id}: ${step.configuration.match(/(?<=server\.)\d/g)?.join('')}` : step.kind;
  return { ...rest, steps: steps.map(describe), warnings: warnings.map(toName), notes: notes.map(toName) };
}

const describeNext = (ensemble: ModelEnsemble, change: MemberChange): string => {
  const { kind, message } = ensemble.plan(change).next;
  return `${kind} ${toName(message)}`;
};

const distortServer = (ensemble: ModelEnsemble, host: string, edit: (server: ObservedServer) => object): void => {
  ensemble.distort = (server) => (server.address.host === host ? { ...server, ...edit(server) } : server);
};

test('a replacement with restarts adds before it removes, and restarts each leader last', () => {
  expect(
    preview(new ModelEnsemble(listLines(3), false), { kind: 'replace', id: 1n, line: lineOf(4) }, '3.6.1'),
  ).toMatchObject({
    method: 'restarts',
    steps: [
      ...['start 4: 1234', 'restart 1: 1234', 'restart 2: 1234', 'restart 3: 1234'],
      ...['restart 2: 234', 'restart 3: 234', 'restart 4: 234'],
    ],
    warnings: ['leaderRestarted', 'oldRelease'],
    notes: ['usesRestarts', 'confDisabled', 'updateClients'],
  });
});

test('a leader that is removed with restarts steps down first', () => {
  const { steps } = preview(new ModelEnsemble(listLines(4), false), { kind: 'remove', id: 4n });
  expect(steps).toEqual(['moveLeader 4: 1234', 'restart 1: 123', 'restart 2: 123', 'restart 3: 123']);
});

test('removing the leader with reconfig warns about the election and the remaining tolerance', () => {
  expect(preview(new ModelEnsemble(listLines(3), true), { kind: 'remove', id: 3n })).toMatchObject({
    before: { voters: 3, quorum: 2, toleratedFailures: 1 },
    after: { voters: 2, quorum: 2, toleratedFailures: 0 },
    steps: ['reconfig', 'commit'],
    warnings: ['noTolerance', 'evenVoters', 'leaderRemoved'],
  });
});

test('an observer that the new quorum needs is promoted in two steps', () => {
  const ensemble = new ModelEnsemble([lineOf(1), lineOf(2, 'observer')], true);
  const { steps, warnings } = preview(ensemble, { kind: 'promote', id: 2n });
  expect(steps).toEqual(['reconfig', 'reconfig']);
  expect(warnings).toContain('twoStepPromotion');
});

test('a joiner inherits the group and weight of the server that it replaces', () => {
  const ensemble = new ModelEnsemble([...listLines(3), 'group.1=1:2:3', 'weight.1=2'], true);
  const { configuration } = preview(ensemble, { kind: 'replace', id: 1n, line: lineOf(4) });
  expect(configuration).toMatch(/^group\.1=2:3:4\nweight\.2=1\nweight\.3=1\nweight\.4=2$/m);
  expect(describeNext(ensemble, ADD)).toBe('refused groupRequired');
});

test('generated lines use the host names of servers that list themselves as 0.0.0.0, and keep their style', () => {
  const ensemble = new ModelEnsemble(
    listLines(3).map((line) => line.replace(';2181', '')),
    false,
  );
  ensemble.distort = (server) => ({
    ...server,
    config: server.config?.replace(`=zk-${server.id}:`, '=0.0.0.0:') ?? null,
  });
  const { configuration, notes } = preview(ensemble, ADD);
  expect(configuration).toBe(listLines(4).join('\n').replaceAll(';2181', ''));
  expect(notes).toContain('setClientPort');
  const details = { releases: new Map(), isConfEnabled: false, joinerPort: 2181 };
  const wildcards = previewMemberChange(ensemble.plan(ADD).progress!, details).steps.flatMap((step) =>
    'host' in step ? `${step.id}: ${step.configuration.match(/\d(?==0\.0\.0\.0)/g) ?? 'none'}` : [],
  );
  expect(wildcards.sort()).toEqual(['1: 1', '2: 2', '3: 3', '4: none']);
});

test('removing an ID that is not a member says that nothing was changed', () => {
  const change: MemberChange = { kind: 'remove', id: 9n };
  expect(describeNoChange(change, new ModelEnsemble(listLines(3), false).plan(change)).text).toBe(
    'Nothing was changed, because server 9 is not a member. The members are 1, 2, 3',
  );
});

test.each<[string, (server: ObservedServer) => object]>([
  ['wait notSynced', () => ({ state: 'behind' })],
  ['refused reconfigOffOnServer', ({ config }) => ({ config: config?.replace(/version=.*/, 'version=0') })],
  ['refused foreignJoiner', ({ config }) => ({ config: config?.replace('zk-1', 'other') })],
  ['refused foreignJoiner', () => ({ id: 7n })],
  ['refused foreignJoiner', ({ status }) => ({ status: { ...status, role: 'standalone' } })],
  ['wait membersUnknown', () => ({ config: null })],
])('a running joiner that is not ready gives "%s" instead of a reconfig', (expected, edit) => {
  const ensemble = new ModelEnsemble(listLines(3), true);
  ensemble.start(4n, listLines(4).join('\n'));
  expect(describeNext(ensemble, ADD)).toBe('reconfig reconfig');
  distortServer(ensemble, 'zk-4', edit);
  expect(describeNext(ensemble, ADD)).toBe(expected);
});

test('a joiner with the client address of a member is refused with the ID of that member', () => {
  const ensemble = new ModelEnsemble(
    listLines(3).map((line) => line.replace(';2181', '')),
    false,
  );
  expect(ensemble.plan({ kind: 'add', line: 'server.4=zk-4:2888:3888;zk-2:2181' }).next).toMatchObject({
    kind: 'refused',
    message: { text: expect.stringContaining('zk-2:2181 belongs to member 2') as string },
  });
});

test('with a voter down, reconfig removes that voter but not a working one', () => {
  const ensemble = new ModelEnsemble(listLines(5), true);
  ensemble.stop(1n);
  expect(describeNext(ensemble, { kind: 'remove', id: 2n })).toBe('wait otherVoterDown');
  expect(describeNext(ensemble, { kind: 'remove', id: 1n })).toBe('reconfig reconfig');
});

test('a dead server is replaced with restarts only if the quorum does not need it', () => {
  const [three, five] = [3, 5].map((count) => {
    const ensemble = new ModelEnsemble(listLines(count), false);
    ensemble.stop(1n);
    return describeNext(ensemble, { kind: 'replace', id: 1n, line: lineOf(6) });
  });
  expect([three, five]).toEqual(['start startLeaver', 'start startJoiner']);
});

test('a leaving server that runs without a leader is restarted, because its member list is unknown', () => {
  const ensemble = new ModelEnsemble(listLines(5), false);
  for (const id of [6n, 2n, 3n, 4n, 5n]) ensemble.start(id, listLines(6).join('\n'));
  ensemble.elect();
  expect([ensemble.leader, ensemble.servers.get(1n)?.isServing]).toEqual([6n, false]);
  expect(describeNext(ensemble, { kind: 'replace', id: 1n, line: lineOf(6) })).toBe('start startLeaver');
});

test.each([
  ['behind', 'wait notSynced'],
  ['unknown', 'wait stateUnknown'],
])('no server is restarted while the state of another is "%s"', (state, expected) => {
  const ensemble = new ModelEnsemble(listLines(5), false);
  distortServer(ensemble, 'zk-3', () => ({ state }));
  expect(describeNext(ensemble, { kind: 'remove', id: 1n })).toBe(expected);
});

test('a change with restarts is refused while another one is unfinished', () => {
  const ensemble = new ModelEnsemble(listLines(5), false);
  ensemble.start(2n, listLines(5).slice(1).join('\n'));
  expect(describeNext(ensemble, { kind: 'remove', id: 3n })).toBe('refused otherChange');
});

test.each<[MemberChange, string]>([
  [{ kind: 'remove', id: 1n }, 'refused needsOutage'],
  [{ kind: 'remove', id: 9n }, 'done sentence'],
  [{ kind: 'promote', id: 9n }, 'refused notMember'],
  [{ kind: 'replace', id: 9n, line: lineOf(4) }, 'refused notMember'],
  [{ kind: 'add', line: 'server.2=zk-4:2888:3888;2182' }, 'refused idInUse'],
  [{ kind: 'add', line: 'server.4=ZK-1:2888:3889;2182' }, 'refused addressInUse'],
  [{ ...ADD, weight: 2n }, 'refused noGroups'],
])('on three static servers, change %# gives its own explanation', (change, expected) => {
  expect(describeNext(new ModelEnsemble(listLines(3), false), change)).toBe(expected);
});

test.each([
  'server.4=zk-4:2888:3888',
  'server.4=zk-4:2888:70000;2181',
  'server.4=$(id):2888:3888;2181',
  'server.4=-x:2888:3888;2181',
  'server.4=zk-4:2888:3888;2181,server.5=zk-5:2888:3888;2181',
  'server.4=zk-4:2888:3888;2181\ndataDir=/tmp',
  'server.4=0.0.0.0:2888:3888;2181',
  '',
])('the server line %j is invalid', (line) => {
  expect(validateMemberChange({ kind: 'add', line })).not.toBeNull();
});

test.each(['server.4=[2001:db8::4]:2888:3888:observer;[::]:2181', 'server.4=a:1:2|b:1:2;2181;2281'])(
  'the server line %j is valid',
  (line) => expect(validateMemberChange({ kind: 'add', line })).toBeNull(),
);
