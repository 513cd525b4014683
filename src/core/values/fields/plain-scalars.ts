/** Determines the type of an unquoted YAML scalar by SnakeYAML's rules for YAML 1.1, without timestamps. */

import type { ScalarType } from './model.ts';

const NULL = /^(?:~|null|Null|NULL|)$/;
const BOOLEAN = /^(?:[Yy]es|YES|[Nn]o|NO|[Tt]rue|TRUE|[Ff]alse|FALSE|[Oo]n|ON|[Oo]ff|OFF)$/;
const INTEGER = /^[-+]?(?:0b_*[01][01_]*|0_*[0-7][0-7_]*|0|0x_*[\da-fA-F][\da-fA-F_]*|[1-9][\d_]*(?::[0-5]?\d)*)$/;
const FLOAT =
  /^(?:[-+]?(?:(?:\d[\d_]*\.[\d_]*|\.[\d_]+)(?:[eE][-+]?\d+)?|\d[\d_]*(?:[eE][-+]?\d+|(?::[0-5]?\d)+\.[\d_]*)|\.(?:inf|Inf|INF))|\.(?:nan|NaN|NAN))$/;
/** SnakeYAML reads any longer scalar as a string. */
const MAX_NUMBER_LENGTH = 1024;

export const isPlainInteger = (text: string): boolean => INTEGER.test(text);

export function detectPlainScalarType(text: string): ScalarType {
  if (text.length > MAX_NUMBER_LENGTH) return 'string';
  if (NULL.test(text)) return 'null';
  if (BOOLEAN.test(text)) return 'boolean';
  return INTEGER.test(text) || FLOAT.test(text) ? 'number' : 'string';
}
