/** Describes how zkCli parses the arguments of its write commands (org.apache.zookeeper.cli, 3.8.0). */

import type { CommandToken } from '#core/model/command-tokenizer.ts';

interface WriteSyntax {
  /** The letters of the flags that take no value. */
  readonly switches: string;
  /** The letters of the flags that take a value. */
  readonly valued: string;
  /** The names of the operands. zkCli silently ignores any further ones. */
  readonly operands: readonly string[];
  readonly required: number;
}

const DELETE_ALL: WriteSyntax = { switches: '', valued: 'b', operands: ['path'], required: 1 };

const WRITE_SYNTAX = new Map<string, WriteSyntax>([
  ['create', { switches: 'sec', valued: 't', operands: ['path', 'data', 'acl'], required: 1 }],
  ['set', { switches: 's', valued: 'v', operands: ['path', 'data'], required: 2 }],
  ['delete', { switches: '', valued: 'v', operands: ['path'], required: 1 }],
  ['deleteall', DELETE_ALL],
  ['rmr', DELETE_ALL],
  ['setAcl', { switches: 'sR', valued: 'v', operands: ['path', 'acl'], required: 2 }],
  ['setquota', { switches: '', valued: 'nbNB', operands: ['path'], required: 1 }],
  ['delquota', { switches: 'nbNB', valued: '', operands: ['path'], required: 1 }],
  // `addauth` is treated as a write command, because it affects later writes. An `auth:` ACL entry stores the digest of
  // the credentials that `addauth` added.
  ['addauth', { switches: '', valued: '', operands: ['scheme', 'auth'], required: 2 }],
]);

export interface ZkCliWriteArguments {
  readonly command: string;
  readonly flags: readonly string[];
  readonly operands: ReadonlyMap<string, CommandToken>;
  readonly extra: readonly CommandToken[];
  /** False if a required operand is missing or a flag is unknown to zkCli. */
  readonly valid: boolean;
}

/** Splits the arguments of a zkCli write command into flags and operands. Returns null for any other command. */
export function parseZkCliWriteArguments([name, ...tokens]: readonly CommandToken[]): ZkCliWriteArguments | null {
  const command = name?.text ?? '';
  const syntax = WRITE_SYNTAX.get(command);
  if (syntax === undefined) return null;

  const flags: string[] = [];
  const positional: CommandToken[] = [];
  let knowsFlags = true;
  let flagsEnded = false;
  let expectsValue = false;
  for (const token of tokens) {
    if (expectsValue) {
      flags.push(token.text);
      expectsValue = false;
    } else if (flagsEnded || !token.plain || !/^-[^]/.test(token.text)) {
      const isOperand = positional.length < syntax.operands.length;
      positional.push(flagsEnded && isOperand ? { ...token, plain: false } : token);
    } else if (token.text === '--') {
      flagsEnded = true;
    } else {
      flags.push(token.text);
      expectsValue = token.text.length === 2 && syntax.valued.includes(token.text.charAt(1));
      knowsFlags &&= expectsValue || [...token.text.slice(1)].every((letter) => syntax.switches.includes(letter));
    }
  }

  const operands = new Map<string, CommandToken>();
  for (const [index, operand] of syntax.operands.entries()) {
    const token = positional[index];
    if (token !== undefined) operands.set(operand, token);
  }
  const valid = knowsFlags && !expectsValue && positional.length >= syntax.required;
  return { command, flags, operands, extra: positional.slice(syntax.operands.length), valid };
}

/**
 * Returns the extra arguments that zkCli would silently ignore. A version number at the end, as in `set /a x 3` in
 * zkCli 3.4, is not included. The console still checks that version.
 */
export function findArgumentsIgnoredByZkCli(tokens: readonly CommandToken[]): readonly CommandToken[] {
  const write = parseZkCliWriteArguments(tokens);
  if (write === null || !write.valid) return [];
  const takesVersion = write.command === 'set' || write.command === 'delete';
  const isVersion = takesVersion && write.extra.length === 1 && /^\d+$/.test(write.extra[0]?.text ?? '');
  return isVersion ? [] : write.extra;
}
