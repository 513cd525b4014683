/** Nodes for recognisers: names, and who made them. */

import { encodeUtf8 } from '../../../src/core/base/text.ts';
import type { Stat } from '../../../src/core/model/stat.ts';
import type { RecipeNode } from '../../../src/core/recipes/node.ts';

const BLANK: Stat = {
  czxid: 0n,
  mzxid: 0n,
  ctime: 0n,
  mtime: 0n,
  version: 0,
  cversion: 0,
  aversion: 0,
  ephemeralOwner: 0n,
  dataLength: 0,
  numChildren: 0,
  pzxid: 0n,
};

export const statOf = (given: Partial<Stat>): Stat => ({ ...BLANK, ...given });

/** @param session 0n: persistent; undefined: nothing was read of it */
export function node(name: string, session?: bigint, value?: string): RecipeNode {
  return {
    name,
    ...(session === undefined ? {} : { stat: statOf({ ephemeralOwner: session }) }),
    ...(value === undefined ? {} : { value: encodeUtf8(value) }),
  };
}

const PROTECTED = '_c_0a1b2c3d-0000-4000-8000-00000000000';
/** As Curator protects a name. */
export const guarded = (which: number, name: string): string => `${PROTECTED}${which}-${name}`;

/** 32 hexadecimal digits, as kazoo begins a name. */
export const hex = (which: number): string => which.toString(16).padStart(2, '0').repeat(16);
