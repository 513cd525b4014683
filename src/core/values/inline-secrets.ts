/** Finds the secrets that are not written as `name=value` or `name: value`. The time must stay linear. */

import type { FoundSecret, SecretSpan, SecretTest } from './secret-spans.ts';

/** Matches the password in a URL. It may contain `@`, as in `redis://app:p@ss@cache`. */
const URL_PASSWORD = /(?<=:\\?\/\\?\/[^\s:/@"]{0,200}:)[^\s/@"]+(?:@[^\s/@"'?,;&<]+){0,5}(?=@)/g;
/** Captures the password after a user with `@`, as in `smtp://ann@test.org:pw1@mail`, but not a port. */
const PASSWORD_AFTER_EMAIL = /:\\?\/\\?\/[\w.+-]{1,200}@[\w.-]{1,200}\\?:(?!\d{1,5}[,;?])([^\s/@"]{1,200})@/dg;
/** Captures a password with a slash, as in `s3a://id:a/b@bucket`, but not a port with a path. */
const PASSWORD_WITH_SLASH = /:\\?\/\\?\/[\w.-]{2,200}\\?:(?!\d{1,5}\/)([\w+=-]{1,200}\/[\w+=/-]{1,200})@\w/dg;
/** Captures the password of a ShardingSphere user, such as `- root@%:pw1` or `- app@:pw1`. */
const SHARDINGSPHERE_PASSWORD = /^ {0,200}- ["']?\w{1,200}@(?:[\d.]{0,20}%)?:([^\s"']+)/dgm;
const PRIVATE_KEY =
  /[\w+/\\](?<=BEGIN [A-Z ]{0,20}PRIVATE KEY(?: BLOCK)?-----\s{0,200}.)(?:[\w+/=\\\s:,]|-(?!-)){0,65536}/g;
/** Matches the password in a DSN of Go's MySQL driver, such as `root:pw1@tcp(db:3306)/shop` or `root:pw1@/shop`. */
const DSN_PASSWORD = /(?<=\w\\?:)(?!\\?\/\\?\/)[^\s"']{1,200}?(?=@(?:(?:tcp[46]?|unix|cloudsql)\(|\/\w))/g;
/** Captures the password in `jdbc:oracle:thin:scott/pw1@db:1521:shop`. */
const ORACLE_PASSWORD = /jdbc\\?:oracle\\?:\w{1,10}\\?:[\w$#]{1,200}\\?\/([^\s@"]{1,200})@/dg;
/** Captures the token in `Authorization: Bearer t0k3n`. */
const AUTHORIZATION = /authorization[\\"':=[ \t]{1,9}(?:bearer|basic|token) ((?:[\w.~+/=-]|\\[/=]){1,65536})/dgi;
/** Matches a name of three or more words, such as `com.shop.oauth2.Provider` or `/etc/v2/rules.json`. */
const WORDS = /\/?(?:[a-z]{1,20}(?:\d[a-z]{0,15})?(?:[._/-]|(?![\w+=]))){3,20}(?![\w.~+/=-])/;
/** Captures a long token without a scheme. It has a digit, and is not made of words. */
const BARE_AUTHORIZATION = new RegExp(
  String.raw`authorization[\\"':= \t]{1,9}(?=[a-z_.-]{0,200}\d)(?!${WORDS.source})([\w.~+/=-]{20,65536})`,
  'dgi',
);
/** Captures the token that is the whole login of a URL, as for GitHub or Sentry, but not a name such as `ci-deploy`. */
const URL_TOKEN = /https?\\?:\\?\/\\?\/(?![A-Za-z_-]{1,31}@)([\w-]{20,200})@/dg;
/** Captures the password in Redis's `requirepass pw1`. */
const REDIS_PASSWORD = /^(?:requirepass|masterauth)[ \t]{1,200}([^\s=:].*)/dgm;
/** Captures the password in `dubbo%3A%2F%2Fapp%3Apw1%40host`. */
const ENCODED_URL_PASSWORD = /%3A%2F%2F[\w.-]{0,200}%3A((?:(?!%2F|%3F)[\w%.*+~!-]){1,600})%40/dgi;

/** Matches `--db-password` and what separates it from its argument, in a command or in a JSON or YAML list. */
const SECRET_OPTION =
  /(?<![\w.-])--[\w.-]{0,100}(?:password|secret|token|api-key)(?: {1,9}|["'],\s{0,200}|\r?\n {0,200}- )(?!["']?[-,}\]])/;
const ARGUMENT = /"((?:[^"\\\n]|\\.){1,65536})"|'([^'\n]{1,65536})'|((?:[^\s"'\\<]|\\[^\s"n]){1,65536})/;
const OPTION_ARGUMENT = new RegExp(`${SECRET_OPTION.source}(?:${ARGUMENT.source})`, 'dg');

/** Most texts lack a pattern's hint, which is faster to search for. */
const PATTERNS: readonly (readonly [hint: RegExp, pattern: RegExp])[] = [
  [/@/, URL_PASSWORD],
  [/@/, PASSWORD_AFTER_EMAIL],
  [/@/, PASSWORD_WITH_SLASH],
  [/@/, URL_TOKEN],
  [/[@%]:/, SHARDINGSPHERE_PASSWORD],
  [/PRIVATE KEY/, PRIVATE_KEY],
  [/@[tuc/]/, DSN_PASSWORD],
  [/oracle/, ORACLE_PASSWORD],
  [/authorization/i, AUTHORIZATION],
  [/authorization/i, BARE_AUTHORIZATION],
  [/requirepass|masterauth/, REDIS_PASSWORD],
  [/%40/, ENCODED_URL_PASSWORD],
  [/--/, OPTION_ARGUMENT],
];

/** Captures a dotted name, its last part and its value, in a line such as `spark.ssl.keyPassword  pw1`. */
const SPACED_SETTING = /^((?:[\w-]{1,100}\.){1,20}([\w-]{1,100}))[ \t]{1,200}([^\s=:]\S*)[ \t]*$/dgm;
/** Captures the name and the value in `%3Fpassword%3Dpw1`. The value ends where a nested URL's parameters begin. */
const ENCODED_PARAMETER = /(?:%3F|%26)([\w.-]{1,200})%3D((?:(?!%26|%3F[\w.-]{1,200}%3D)[\w%.*+~!-]){1,65536})/dgi;

/** The secret is the last group that took part in the match, or else the whole match. */
function toSpan({ index, indices, 0: whole }: RegExpExecArray): SecretSpan {
  const [start, end] = indices?.findLast(Boolean) ?? [index, index + whole.trimEnd().length];
  return { start, end };
}

export const findMatches = (text: string, pattern: RegExp): SecretSpan[] => Array.from(text.matchAll(pattern), toSpan);

export function* findInlineSecrets(text: string, isSecret: SecretTest): Generator<FoundSecret> {
  for (const [hint, pattern] of PATTERNS) if (hint.test(text)) yield* findMatches(text, pattern);

  for (const match of text.matchAll(SPACED_SETTING)) {
    const [, name = '', lastPart = ''] = match;
    if (isSecret(lastPart)) yield { ...toSpan(match), name };
  }

  for (const match of text.matchAll(ENCODED_PARAMETER)) {
    const [, name = ''] = match;
    if (isSecret(name)) yield { ...toSpan(match), name };
  }
}
