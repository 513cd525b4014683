/** The settings below a node of the made-up tree, as the view gets them. */

import type { Setting } from '../../src/contract/configuration.ts';
import { isWithin } from '../../src/model/zpath.ts';
import type { Handlers } from './fake-backend.ts';
import type { FakeTree } from './fake-tree.ts';

export function fakeConfiguration(tree: FakeTree): Pick<Handlers, 'configuration.read' | 'many.writeValues'> {
  return {
    'configuration.read': ({ path }) => {
      const settings = ['/config/db/password', '/config/db/pool', '/config/db/url', path].flatMap((each): Setting[] => {
        const node = tree.find(each);
        return node === undefined || !isWithin(each, path)
          ? []
          : [{ path: each, stat: node.stat, value: { kind: 'read', data: node.data } }];
      });
      return { settings, nodes: settings.length, requests: 2 * settings.length, more: false, atMs: Date.now() };
    },
    'many.writeValues': ({ changes }) => {
      for (const { path, data } of changes) tree.setData(path, data);
      return { written: changes.length, path: changes[0]?.path ?? '/', changed: [] };
    },
  };
}
