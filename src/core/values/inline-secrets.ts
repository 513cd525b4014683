/** Finds the secrets that are not written as `name=value` or `name: value`. The time must stay linear. */

import { findLoginStart, USER_AT_HOST } from './logins.ts';
import { matchAt, type FoundSecret, type HintedName, type SecretSpan, type SecretTest } from './secret-spans.ts';
import { findInSql } from './sql-secrets.ts';

/** Captures the password in a URL. It may contain `@`, as in `redis://app:p@ss@cache`. */
const URL_PASSWORD = /:\\?\/\\?\/[^\s:/@"]{0,200}:([^\s/@"]+(?:@[^\s/@"'?,;&<]+){0,5})(?=@)/dg;
/** Captures the password after a user with `@`, as in `smtp://ann@test.org:pw1@mail`, but not a port. */
const PASSWORD_AFTER_EMAIL = /:\\?\/\\?\/[\w.+-]{1,200}@[\w.-]{1,200}\\?:(?!\d{1,5}[,;?])([^\s/@"]{1,200})@/dg;
/** Captures a password with a slash, as in `s3a://id:a/b@bucket`, but not a port or its placeholder with a path. */
const PASSWORD_WITH_SLASH =
  /(?<!file):\\?\/\\?\/[\w.%+-]{0,200}\\?:(?!\d{1,5}[\\/,;?#]|[$#]?\{)([^\s"'<@/]{0,200}\/[^\s"'<@]{0,200})@[\w$[]/dg;
/** Captures one that starts like a port, if a host follows it, as in `postgres://app:12/ab@db/shop`. A web path may have `@`. */
const PASSWORD_LIKE_PORT =
  /(?<!https?\\?):\\?\/\\?\/[\w-]{0,200}\\?:(\d{1,5}\\?\/[^\s"'<@?;]{0,200})@[\w.-]{1,200}\\?(?:\/|:\d{2,5}\b)/dg;
/** Captures the password in `app:pw1@mq`. A URL, and an address such as `mailto:ann@test.org`, have none there. */
const LOGIN_AT_HOST =
  /(?!(?:jdbc|mailto|sips?)\\?:)[\w.@${}-]{1,200}\\?:(?![^\s"',@]{0,200}\/\\?\/)([^\s"',<]{1,200})@(?!sha\d)[\w.${}-]{1,200}/;
/** A port shows that this is an address, whatever its name. */
const LOGIN_WITH_PORT = new RegExp(String.raw`(?<![^\s"'=,;>[(])${LOGIN_AT_HOST.source}\\?:(?:\d{2,5}\b|\$)`, 'dg');
export const ADDRESS_NAME =
  /(?:addr|address|addresses|(?:host|server|node|broker|endpoint|ur[il])s?|proxy)(?:\[\d+\])?/;
/** Without a port, the name must show it. Other addresses of a list may come first. */
const LOGIN_AFTER_ADDRESS_NAME = new RegExp(
  String.raw`(?<=${ADDRESS_NAME.source}\\?["']? ?(?:[=>]|: |":|:(?:\s{1,40}- [^\s]{1,200}){0,9}\s{1,40}- )[ \\"'[]{0,9}(?:[^\s"',]{1,200}, ?){0,9})${LOGIN_AT_HOST.source}`,
  'dgi',
);
/** The same for the value of a znode with such a name. */
export const LOGIN_IN_ADDRESSES = new RegExp(String.raw`(?<=^|, ?)${LOGIN_AT_HOST.source}`, 'dg');
/** Captures the community in a line of snmpd.conf, such as `rocommunity pw1 10.0.0.0/8`. */
const SNMP_COMMUNITY = /^[ \t]{0,200}(?:r[ow]community6?|snmp-server community)[ \t]{1,200}([^\s=:]\S*)/dgm;
/** Captures the password of a ShardingSphere user without a named host, such as `my-app@%:pw1` or `- app@:pw1`. */
const ANY_HOST_PASSWORD =
  /(?:\w@[\d.]{0,20}%|^ {0,200}- ["']?[\w.-]{1,200}@)\\?:((?:[^\s"'<,\]]|[,\]](?![\s"']|$)|<(?!\/))+)/dgm;
/** Matches the start of the list `users`, in which any `user@host:` precedes a password. */
const USER_LIST = /users(?:\[\d+\])?\\?["']?\s{0,9}[:=>]/g;
/** Captures the password of the list's next user, after any punctuation, tags and comments. */
const LISTED_PASSWORD = new RegExp(
  String.raw`(?:[\s[,"'\\]|- |<\/?\w+>|#(?= *- )|#.*\n){0,400}${USER_AT_HOST.source}((?:[^\s"'<,\]\\]|\\[^"]|[,\]](?![\s"']|$)|<(?!\/))*)`,
  'dy',
);
const PRIVATE_KEY =
  /PRIVATE KEY(?: BLOCK)?-----(?<=BEGIN [A-Z ]{0,40}-----)\s{0,200}([\w+/\\](?:[\w+/=\\\s:,]|-(?!-)){0,65536})/dg;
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
/** Captures the password in Redis's `requirepass pw1`, also in a comment if nothing follows it. */
const REDIS_PASSWORD =
  /^(?:(?:requirepass|masterauth|sentinel auth-pass \S+)[ \t]{1,200}([^\s=:].*)|# ?(?:requirepass|masterauth) ([^\s<]+)$)/dgm;
/** Captures the password in a line of two words, as OpenLDAP, keepalived and a Dockerfile's `ENV` have them. */
const SPACED_PASSWORD =
  /^[ \t]{0,200}(?:rootpw|bindpw|auth_pass|ENV \w{0,100}(?:PASSWORD|SECRET|TOKEN))[ \t]{1,200}([^\s=:{]\S*?);?[ \t]{0,200}$/dgm;
/** Captures the password in a `.netrc` file, as in `machine git.test login ann password pw1`. */
const NETRC_PASSWORD =
  /\b(?:machine\s{1,99}\S{1,200}|default)\s{1,99}login\s{1,99}\S{1,200}\s{1,99}password[ \t]{1,99}([^\s"\\]+)/dg;
/** Captures the credential after a scheme, shortly after the header's name, as in `Authorization, Basic YTpi`. */
const NEARBY_AUTHORIZATION =
  /authorization(?:[\W\d]|value){1,60}(?:bearer|basic|token) ((?:[\w.~+/=-]|\\[/=]){1,65536})(?! \w)/dgi;
/** Captures a token after `Bearer`, but not a word as in `Bearer token`. */
const BEARER_TOKEN = /\bBearer (?![A-Za-z][a-z]{0,15}[.]?(?![\w.~+/=-]))((?:[\w.~+/=-]|\\[/=]){6,65536})/dg;
/** Captures a login after `Basic`. In Base64 of printable text, every fourth character is between `I` and `f`. */
const BASIC_LOGIN = /\bBasic (?![A-Z]?[a-z]+\b)((?:[I-Za-f](?:[A-Za-z\d+/=]|\\[/=]){3}){2,1024})(?![\w+/=-])/dg;
const JSON_WEB_TOKEN = /(?<![\w-])eyJ[\w-]{8,65536}\.[\w.-]{3,65536}/g;
/** Matches the tokens of GitHub, GitLab, Slack, Stripe, OpenAI and the clouds, which have known prefixes. */
const PREFIXED_TOKEN =
  /\b(?:(?:gh[pousr]_|github_pat_|glpat-|xox[abprs]-|[sr]k_live_|sk-(?=[\w-]{0,40}[A-Za-z\d]{20}))[\w-]{20,400}|AIza[\w-]{35}|(?:A[KS]IA[A-Z\d]{16}|LTAI[A-Za-z\d]{12,30}|AKID[A-Za-z\d]{32})\b)/g;
const TOKEN_PREFIX_HINT = /gh[pousr]_|_pat_|glpat-|xox|k_live_|sk-|AIza|A[KS]IA|LTAI|AKID/;
/** Matches a password's hash in the format of crypt, as in an htpasswd file. Docker Compose doubles the dollar signs. */
const PASSWORD_HASH = /\$\$?(?:2[abxy]|apr1|[156]|argon2id?)\$[\w$./=,+]{20,400}/g;
/** Captures what Jasypt or Spring has encrypted, and a password or its hash after a scheme of Spring Security or LDAP. */
const ENCODED_PASSWORD = /(?:\bENC\(|(?<!\$)\{(?:cipher|noop|S?SHA\d{0,3}|S?MD5)\})((?:[\w+/=-]|\\[/=]){4,65536})/dg;
const ENCODED_PASSWORD_HINT = /ENC\(|\{(?:cipher|noop|S?SHA|S?MD5)/;
/** Captures the login of a Redis URL that has no colon, which clients take as the password. */
const REDIS_URL_PASSWORD = /\bredis(?:s|-sentinel)?\\?:\\?\/\\?\/([^\s:/@"]{1,200})@/dg;
/** Captures the secret part of a webhook's URL: Slack, Discord, Feishu, Teams, Telegram, Mattermost and Rocket.Chat. */
const WEBHOOK_TOKEN =
  /(?:hooks\.slack\.com\\?\/\w{1,20}\\?\/|discord(?:app)?\.com\\?\/api\\?\/webhooks\\?\/|\/bot\\?\/(?:v2\\?\/)?hook\\?\/|\.office(?:365)?\.com\\?\/webhook(?:b2)?\\?\/|api\.telegram\.org\\?\/bot(?=\d)|\/hooks\\?\/(?=[A-Za-z\d]{17}))((?:[\w@:/-]|\\\/){1,1000})/dg;
/** Captures the signature that authorises a URL of Azure or AWS. */
const URL_SIGNATURE = /[?&;](?:sig|X-Amz-Signature)\\?=([\w%+/=-]{8,1000})/dg;
/** Captures the password in a user list of Spring Security, such as `ann=pw1,ROLE_USER`. */
const PASSWORD_BEFORE_ROLE = /^[\w.@-]{1,200} ?[=:] ?(?!ROLE_)([^\s,]{1,200}),ROLE_/dgm;
/** Matches the password in zkCli's `addauth digest app:pw1`. */
const ADDAUTH_PASSWORD = /\baddauth {1,9}digest {1,9}[^\s:]{1,200}:(\S+)/dg;
/** Captures the password in `dubbo%3A%2F%2Fapp%3Apw1%40host`. */
const ENCODED_URL_PASSWORD = /%3A%2F%2F[\w.-]{0,200}%3A((?:(?!%2F|%3F)[\w%.*+~!-]){1,600})%40/dgi;

/** Matches `--db-password` and what separates it from its argument, in a command or in a JSON or YAML list. */
const SECRET_OPTION =
  /(?<![\w.-])--(?:[\w.-]{0,100}(?:password|passwd|secret|token|(?:api|access|secret)-key|-pass)|pass|requirepass|masterauth)(?: {1,9}|["'],\s{0,200}|\r?\n {0,200}- )(?!["']?[-,}\]])/;
const ARGUMENT = /"((?:[^"\\\n]|\\.){1,65536})"|'([^'\n]{1,65536})'|((?:[^\s"'\\<]|\\[^\s"n]){1,65536})/;
const OPTION_ARGUMENT = new RegExp(`${SECRET_OPTION.source}(?:${ARGUMENT.source})`, 'dg');

/** Each matches a client up to the short option that takes its password, such as `mysql -uroot -p`. */
const CLIENT_OPTIONS = [
  /(?:mysql|mariadb)\w{0,10}\b[^\n]{0,200}?[ "']-p(?![\s,]|["'](?:[\s,\]]|$))/,
  /redis-cli\b[^\n]{0,200}?[ "']-a(?: |["'], ?)/,
  /sshpass -p ?/,
  /(?:sqlcmd|bcp)\b[^\n]{0,200}?[ "']-P(?: |["'], ?)?/,
  /mongo(?:sh|dump|restore|import|export)? (?:[^\n]{0,200}? )?-p (?!\d+:)/,
  /ldap(?:search|add|modify)\b[^\n]{0,200}? -w /,
  /keytool\b[^\n]{0,400}? -(?:store|key)pass /,
  /rabbitmqctl (?:add_user|change_password) \S{1,200} /,
  /mc (?:alias set|config host add) \S{1,200} \S{1,200} \S{1,200} /,
  /curl\b[^\n]{0,200}?[ "'](?:-u|--user)(?: |["'], ?)["']?[\w.@-]{1,200}:/,
];
const CLIENT_HINT = /mysql|mariadb|redis-cli|sshpass|sqlcmd|bcp |mongo|ldap|keytool|rabbitmqctl|mc |curl/;
const CLIENT_PASSWORD = new RegExp(
  String.raw`\b(?:${CLIENT_OPTIONS.map(({ source }) => source).join('|')})(?:${ARGUMENT.source})`,
  'dg',
);

/** Every secret that is recognised by its form, and not by a name, has one of these. */
export const FORM_HINT = new RegExp(
  [
    /@|%40|bearer |basic |eyJ|hook|telegram|sig\\?=|\(\s{0,200}\\{0,2}'|identified|,ROLE_|\$[a\d]/,
    TOKEN_PREFIX_HINT,
    ENCODED_PASSWORD_HINT,
    CLIENT_HINT,
  ]
    .map(({ source }) => source)
    .join('|'),
);

/** It starts at the rare `@`, and not at each colon. */
const LOGIN_HINT = /@(?<=:[^\s"',<:]{0,200}@)/;

/** Most texts lack a pattern's hint, which is faster to search for. */
const PATTERNS: readonly (readonly [hint: RegExp, pattern: RegExp])[] = [
  [/@/, URL_PASSWORD],
  [/@/, PASSWORD_AFTER_EMAIL],
  [/@/, PASSWORD_WITH_SLASH],
  [/@/, PASSWORD_LIKE_PORT],
  [LOGIN_HINT, LOGIN_WITH_PORT],
  [LOGIN_HINT, LOGIN_AFTER_ADDRESS_NAME],
  [/community/, SNMP_COMMUNITY],
  [/@/, URL_TOKEN],
  [/@/, REDIS_URL_PASSWORD],
  [/[@%]\\?:/, ANY_HOST_PASSWORD],
  [/PRIVATE KEY/, PRIVATE_KEY],
  [/@(?:tcp|unix|cloudsql|\/\w)/, DSN_PASSWORD],
  [/oracle/, ORACLE_PASSWORD],
  [/authorization/i, AUTHORIZATION],
  [/authorization/i, BARE_AUTHORIZATION],
  [/authorization/i, NEARBY_AUTHORIZATION],
  [/Bearer /, BEARER_TOKEN],
  [/Basic /, BASIC_LOGIN],
  [/eyJ/, JSON_WEB_TOKEN],
  [TOKEN_PREFIX_HINT, PREFIXED_TOKEN],
  [/\$[a\d]/, PASSWORD_HASH],
  [ENCODED_PASSWORD_HINT, ENCODED_PASSWORD],
  [/hook|telegram/, WEBHOOK_TOKEN],
  [/sig\\?=|-Signature/, URL_SIGNATURE],
  [/addauth/, ADDAUTH_PASSWORD],
  [/requirepass|masterauth|auth-pass/, REDIS_PASSWORD],
  [/pw[ \t]|auth_pass|ENV /, SPACED_PASSWORD],
  [/login\s/, NETRC_PASSWORD],
  [CLIENT_HINT, CLIENT_PASSWORD],
  [/,ROLE_/, PASSWORD_BEFORE_ROLE],
  [/%40/, ENCODED_URL_PASSWORD],
  [/--/, OPTION_ARGUMENT],
];

/** Captures a dotted name, its last part and its value, in a line such as `spark.ssl.keyPassword  pw1`. */
const SPACED_SETTING = /^((?:[\w-]{1,100}\.){1,20}([\w-]{1,100}))[ \t]{1,200}([^\s=:]\S*)[ \t]*$/dmy;
/** Captures the name and the value of a header that Spring Cloud Gateway or nginx adds: `AddRequestHeader=X-Token, t0k3n`. */
const ADDED_HEADER =
  /(?:(?:Add|Set)(?:Request|Response)(?:Header|Parameter)\\?= ?|proxy_set_header {1,99})([\w.-]{1,200})[, ] {0,99}["']?((?:[^\s"'<;\\]|\\[/=:]){1,65536})/dg;
/** Captures the name and the value in `%3Fpassword%3Dpw1`. The value ends where a nested URL's parameters begin. */
const ENCODED_PARAMETER = /(?:%3F|%26)([\w.-]{1,200})%3D((?:(?!%26|%3F[\w.-]{1,200}%3D)[\w%.*+~!-]){1,65536})/dgi;

/** The secret is the last group that took part in the match, or else the whole match. */
function toSpan(text: string, { index, indices, 0: whole }: RegExpExecArray): SecretSpan {
  const [start, end] = indices?.findLast(Boolean) ?? [index, index + whole.length];
  return { start, end: start + text.slice(start, end).trimEnd().length };
}

export const findMatches = (text: string, pattern: RegExp): SecretSpan[] =>
  Array.from(text.matchAll(pattern), (match) => toSpan(text, match));

function* findInUserLists(text: string): Generator<SecretSpan> {
  let end = 0;
  for (const { index, 0: lead } of text.matchAll(USER_LIST)) {
    for (let at = index + lead.length; at >= end;) {
      LISTED_PASSWORD.lastIndex = at;
      const match = LISTED_PASSWORD.exec(text);
      if (match === null) break;

      at = end = LISTED_PASSWORD.lastIndex;
      yield toSpan(text, match);
    }
  }
}

export function* findInSpacedLines(
  text: string,
  names: readonly HintedName[],
  isSecret: SecretTest,
): Generator<FoundSecret> {
  for (const { nameStart } of names) {
    const match = matchAt(SPACED_SETTING, text, nameStart);
    const [, name = '', lastPart = ''] = match ?? [];
    if (match !== null && isSecret(lastPart)) yield { ...toSpan(text, match), name };
  }
}

/** Whether an argument holds a password, as it does after `--password`, or as `-ppw1` after `mysql`. */
export function isSecretArgument(earlierArguments: readonly string[], argument: string): boolean {
  // An item of several words is a command of its own, in which only the password is masked.
  if (argument.includes(' ') && earlierArguments.at(-1)?.startsWith('--') !== true) return false;

  const lead = `${earlierArguments.join(' ')} `;
  return [CLIENT_PASSWORD, OPTION_ARGUMENT].some((pattern) =>
    findMatches(lead + argument, pattern).some(({ start }) => start >= lead.length),
  );
}

export function* findInlineSecrets(
  text: string,
  names: readonly HintedName[],
  isSecret: SecretTest,
): Generator<FoundSecret> {
  for (const [hint, pattern] of PATTERNS) if (hint.test(text)) yield* findMatches(text, pattern);
  if (text.includes('@')) yield* findInUserLists(text);
  yield* findInSql(text);
  yield* findInSpacedLines(text, names, isSecret);

  for (const match of text.matchAll(ADDED_HEADER)) {
    const [, name = '', value = ''] = match;
    if (isSecret(name) || findLoginStart(name, value) === 0) yield { ...toSpan(text, match), name };
  }

  for (const match of text.includes('%3') ? text.matchAll(ENCODED_PARAMETER) : []) {
    const [, name = ''] = match;
    if (isSecret(name)) yield { ...toSpan(text, match), name };
  }
}
