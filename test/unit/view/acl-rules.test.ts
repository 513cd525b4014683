import { describe, expect, it } from 'vitest';
import type { Acl } from '../../../src/core/model/acl.ts';
import { Perms } from '../../../src/core/model/acl.ts';
import { entryProblem, isBlocked, passwordIn } from '../../../src/app/view/stores/acl-rules.ts';

const entry = (scheme: string, id: string, perms = 31): Acl => ({ perms, id: { scheme, id } });

describe('entries', () => {
  it.each([
    [entry('world', 'anyone'), null],
    [entry('world', 'everyone'), 'worldId'],
    [entry('', 'x'), 'scheme'],
    [entry('digest', 'bob:WGAwC+XYxdw8bJ5K6KcPh8oL58U='), null],
    [entry('digest', 'bob'), 'digestId'],
    [entry('digest', 'bob:x'), 'digestMasked'],
    [entry('digest', 'carl:secret'), 'digestPassword'],
    [entry('digest', 'carl:se:cret'), 'digestPassword'],
    [entry('digest', `bob:${'0a'.repeat(21)}0=`), null],
    [entry('ip', '10.0.0.1'), null],
    [entry('ip', '10.0.0.0/8'), null],
    [entry('ip', '10.0.0.0/33'), 'ipId'],
    [entry('ip', '300.0.0.1'), 'ipId'],
    [entry('ip', '::1'), null],
    [entry('ip', 'fe80::/64'), null],
    [entry('ip', 'host'), 'ipId'],
    [entry('sasl', ''), 'emptyId'],
    [entry('mine', 'x'), null],
    [entry('world', 'anyone', 0), 'noPerms'],
  ])('%j: %s', (acl, problem) => expect(entryProblem([acl], 0, null)).toBe(problem));

  it('keeps a password from being saved where a hash belongs, unless it stands there already', () => {
    const open = [entry('world', 'anyone'), entry('digest', 'carl:secret')];
    expect(passwordIn(open[1]!.id)).toEqual({ user: 'carl', password: 'secret' });
    expect(passwordIn({ scheme: 'digest', id: 'bob:WGAwC+XYxdw8bJ5K6KcPh8oL58U=' })).toBeNull();
    expect(isBlocked(open, null)).toBe(true);
    expect(isBlocked(open, null, [entry('digest', 'carl:secret', Perms.READ)])).toBe(false);
    expect(isBlocked([], null)).toBe(true);
  });

  it('finds doubles, and auth without an identity', () => {
    expect(entryProblem([entry('world', 'anyone'), entry('world', 'anyone')], 1, null)).toBe('double');
    expect(entryProblem([entry('auth', '')], 0, ['ip:1.2.3.4'])).toBe('authUnknown');
    expect(entryProblem([entry('auth', '')], 0, ['ip:1.2.3.4', 'digest:bob'])).toBeNull();
    expect(entryProblem([entry('auth', '')], 0, null)).toBeNull();
  });
});
