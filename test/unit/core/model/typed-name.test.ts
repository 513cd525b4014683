import { expect, test } from 'vitest';
import { chooseTypedName, type JobEffects } from '#core/model/typed-name.ts';

test.each<JobEffects>([{ deletes: true }, { changesAcl: true }, { isIrreversible: true }, { writes: 51 }])(
  'a job with %j needs the name of its root, or for / that of the connection',
  (effects) => {
    expect(['/app/state', '/'].map((path) => chooseTypedName(effects, path, 'prod'))).toEqual(['state', 'prod']);
  },
);

test('a job that creates or changes 50 values needs no name', () => {
  const effects = { writes: 50, deletes: false, changesAcl: false, isIrreversible: false };
  expect(chooseTypedName(effects, '/', 'prod')).toBeUndefined();
});
