import { expect, test } from 'vitest';
import { describeOnlyCopies } from '#features/transfer/cli/check-originals.ts';

test('a refused undo first names the step that also works after the later command is undone', () => {
  expect(describeOnlyCopies({ count: 1, first: 'x' }, '/b', '/a')).toMatch(
    /^\/b\/x may be the only copy: \/a\/x [^.]*\. Compare both sides[^.]*delete the rest[^.]*\. If .* not undone yet/,
  );
});
