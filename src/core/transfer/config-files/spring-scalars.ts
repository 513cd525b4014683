/** Predicts how Spring Boot reads an unquoted YAML scalar. */

import { detectPlainScalarType } from '../../values/fields/plain-scalars.ts';

/** `canonical` is a number or a boolean that Java prints as it was typed. `converted` is any other one. */
export type PlainScalarKind = 'null' | 'string' | 'canonical' | 'converted';

export function classifyPlainScalar(text: string): PlainScalarKind {
  const type = detectPlainScalarType(text);
  if (type === 'null' || type === 'string') return type;
  if (/^(?:true|false|0|-?[1-9]\d*|-?0\.0)$/.test(text)) return 'canonical';
  if (!text.includes('.')) return 'converted';
  return formatJavaDouble(Number(text)) === text ? 'canonical' : 'converted';
}

/** Follows Double.toString for a finite number other than zero. */
function formatJavaDouble(value: number): string {
  const isDecimal = Math.abs(value) >= 1e-3 && Math.abs(value) < 1e7;
  const [digits = '', exponent] = (isDecimal ? String(value) : value.toExponential()).split('e');
  return `${digits.includes('.') ? digits : `${digits}.0`}${exponent === undefined ? '' : `E${Number(exponent)}`}`;
}
