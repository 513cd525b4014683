/**
 * Removes secrets from log lines by patterns. Every repetition that can fail is bounded, or cannot restart inside the
 * text that it has scanned, so the time is linear in the length of the line.
 */

import { suggestsLogin } from '#core/values/logins.ts';
import {
  findSecretSpans,
  isSecretName,
  maskSecretsInPath,
  mayContainSecret,
  SECRET_MASK,
  type SecretSpan,
} from '#core/values/secrets.ts';
import type { SecretKind } from '../contract.ts';
import { createLineShape, getPrefixTime, readLineShape } from './parse/line-shape.ts';

export const REDACTED = '[REDACTED]';

interface SecretPattern {
  readonly kind: SecretKind;
  /** A cheap test that most lines fail. */
  readonly hint: RegExp;
  /** The first group is kept, and the rest of the match is the secret. */
  readonly pattern: RegExp;
}

/** A quoted value, also inside a JSON string, or else a word. */
const VALUE = String.raw`(?:\\"[^"]*"?|"(?:[^"\\]|\\.){0,65536}"?|'[^']*'?|\S+)`;
/** The text up to the next whitespace, or up to the end of the JSON string that contains it. */
const WORD = String.raw`(?:[^\s"]|"(?![\s,}]|$)){1,4096}`;
const PYTHON_BYTES = String.raw`b(?:'(?:[^'\\]|\\.){0,65536}'?|"(?:[^"\\]|\\.){0,65536}"?)`;
/** In "the password is incorrect", the last word describes the password instead of disclosing it. */
const STATE_WORD =
  '(?:an?|the|not?|now|still|too|being|in|null|empty|blank|missing|required|needed|optional|(?:in)?correct|(?:in)?valid|wrong|expired|about|set|unset|unknown|used|changed|updated|renewed|rejected|accepted|provided|specified|configured|stored|saved|read|found|hidden|ignored|encrypted|disabled|enabled)';
const PORT_MAPPING = String.raw`(?:[\d.]{7,15}:)?\d{1,5}(?::\d{1,5})?(?:/tcp|/udp)?(?![^\s",])`;

const PATTERNS: readonly SecretPattern[] = [
  {
    kind: 'authorization',
    hint: /authorization|cookie/i,
    pattern:
      /((?:authorization|cookie)\\?["']?[ \t]{0,20}[:=][ \t]{0,20}(?:\[?\\?["'])?)(?:[^"]|(?<==\\?)"[^"]*"?){1,65536}/gi,
  },
  {
    kind: 'authorization',
    hint: /Bearer |Basic /,
    pattern: /(\bBearer |\bBasic (?=[\w+/]{0,40}[A-Z\d]))[\w.~+/=-]{8,}/g,
  },
  { kind: 'authorization', hint: /eyJ/, pattern: /(^|[^\w.-])eyJ[\w-]{8,}\.[\w.-]+/g },
  {
    kind: 'digest',
    hint: /superDigest|super_digest/i,
    pattern: new RegExp(String.raw`(super_?digest\\?["']?[ \t]{0,20}[:=][ \t]{0,20})${VALUE}`, 'gi'),
  },
  {
    kind: 'digest',
    hint: /addauth/i,
    pattern: /(\baddauth[ \t]{1,20}\w{1,40}[ \t]{1,20})(?:[^"]|"(?![,}])){1,4096}/gi,
  },
  // The hash of a digest ID is SHA-1 or a 256-bit hash in Base64. The user and the permissions around it are kept.
  { kind: 'digest', hint: /[A-Za-z\d+/]=/, pattern: /(:)(?:[A-Za-z\d+/]{27}|[A-Za-z\d+/]{43})=(?![\w/])/g },
  {
    kind: 'digest',
    hint: /digest|auth/i,
    pattern: new RegExp(
      String.raw`((?:digest(?:[:=] ?| |,[' ]|\\?["'], ?(?:\\?"\w{1,20}\\?": ?)?)\\?["']?|auth(?:_?(?:info|data|string)|\.user\.info )?\\?["']?[:=] ?\\?["']?(?!digest:))[^\s:"']{1,200}:)(?!\[REDACTED\])${WORD}`,
      'gi',
    ),
  },
  // ClickHouse's configuration has its digest credentials as USER:PASSWORD in an element or a key named identity.
  { kind: 'digest', hint: /identity/, pattern: /(<identity>\s{0,200}[^\s:<]{1,200}:)[^<]{1,4096}/g },
  {
    kind: 'digest',
    hint: /identity/,
    pattern: new RegExp(String.raw`(\bidentity["']?[:=] ?["']?[^\s:"']{1,200}:)${WORD}`, 'g'),
  },
  // An XML element with attributes may have the name of the secret in one of them, as in Solr's <str name="password">.
  {
    kind: 'password',
    hint: /<\w[^<>]{0,60} /,
    pattern:
      /(<(?:\w{0,40}(?:password|secret|identity)\w{0,20} |\w{1,40} (?:name|key)="[\w.-]{0,200}(?:password|passwd|secret|token)")[^<>]{0,200}(?<!\/)>)(?:<!\[CDATA\[.*|[^<]{1,4096})/gi,
  },
  // Kubernetes prints an environment variable as a name and a value.
  {
    kind: 'password',
    hint: /value/,
    pattern: new RegExp(
      String.raw`(\bname\\?"?[:=] ?\\?"?[\w.-]{0,200}(?:passwords?|passwd|secret|token)\\?"?, ?\\?"?value\\?"?[:=] ?)${VALUE}`,
      'gi',
    ),
  },
  // These are a list of arguments, Gson's escape for the equals sign, SQL, and settings of Storm and Azure.
  {
    kind: 'password',
    hint: /password|secret|token|identified |auth\.payload|account\.key/i,
    pattern: new RegExp(
      String.raw`([\s"'[]--?[\w.-]{0,60}(?:password|secret|token)\\?["']?, ?|(?:password|secret|token)\\u003d|\bidentified (?:with \w{1,40} )?by (?=\\?["'])|auth\.payload"?[ :=]{1,3}|account\.key\.[\w.-]{1,200} ?= ?)${VALUE}`,
      'gi',
    ),
  },
  // A shell's trace puts the quotes around the whole assignment.
  {
    kind: 'password',
    hint: /'\w/,
    pattern: /('\w{0,100}(?:passwords?|secret|token)=)[^'\s]{1,200} [^']{1,200}(?=')/gi,
  },
  // A row of a CSV file without a header is not decoded, so its quotes are still doubled.
  {
    kind: 'password',
    hint: /""/,
    pattern: /((?:pass(?:word|wd)?|secret|token|\buser_[\w.@-]{1,200})(?:"")? ?[=:] ?"")[^"]{1,4096}(?="")/gi,
  },
  // In a JAAS file, DigestLoginModule lists each password as user_NAME="password".
  {
    kind: 'password',
    hint: /user_/,
    pattern: new RegExp(String.raw`(\buser_[\w.@-]{1,200}[ \t]{0,20}=[ \t]{0,20})${VALUE}`, 'g'),
  },
  {
    kind: 'password',
    hint: /pass|secret|token/i,
    pattern: new RegExp(
      String.raw`((?:^|\s)--?[\w.-]{0,60}(?:password|passwd|storepass|keypass|secret|token)[ \t]{1,20})${VALUE}`,
      'gi',
    ),
  },
  // ZooKeeper reports its settings as `NAME set to VALUE`.
  {
    kind: 'password',
    hint: /pass|secret|token/i,
    pattern: new RegExp(
      String.raw`((?:password|passwd|secret|token)\\?["']?(?: (?:is )?set to | ?[=-]> ?| (?:is )?(?=\\?["']\w)))${VALUE}`,
      'gi',
    ),
  },
  {
    kind: 'password',
    hint: /pass|pwd|secret|token/i,
    pattern: new RegExp(
      String.raw`((?:pass(?:word|wd|phrase)|pwd|secret|token)(?: (?:for|of)(?: \S{1,100}){1,3}?)? (?:is|was)(?: now| still)?:? {1,20})(?!${STATE_WORD}(?:[\s"]|[.,;:!)](?![^\s"])|$)| |\[REDACTED\])(?:(?=\\?["'])${VALUE}|${WORD})`,
      'gi',
    ),
  },
  // Tables put a tab between a name and its value, and some programs print every value in brackets.
  {
    kind: 'password',
    hint: /pass|secret|token/i,
    pattern: /((?:passwords?|passwd|passphrase|secret|token)\t{1,20})(?![\w.]{1,100}=[^=\s]|[=:]\s)[^\t]+/gi,
  },
  {
    kind: 'password',
    hint: /pass|secret|token/i,
    pattern: new RegExp(String.raw`((?:passwords?|passwd|secret|token)\[[^[\]]{1,100}\] ?[=:] ?)${VALUE}`, 'gi'),
  },
  {
    kind: 'password',
    hint: /pass|secret|token/i,
    pattern:
      /((?:passwords?|passwd|passphrase|secret|token) ?)\[(?!\d{1,2}\])[^\]]{1,200}\](?! ?[=:] ?\\?["']?\[REDACTED)/gi,
  },
  { kind: 'password', hint: /密码|口令/, pattern: /((?:密码|口令)[是为][:：]? {0,20})[!#-Z\\-~][!#-~]{0,4095}/g },
  // Many programs take a password after -p. For others, it is followed by a port or a path, which is kept.
  {
    kind: 'password',
    hint: /-p/,
    pattern: new RegExp(
      String.raw`(\bsshpass -p ?|\b(?:mysql|mariadb)\w{0,10} (?:\S{1,100} ){0,12}?-p(?=\S)|(?:^|\s)-p(?:=|[ \t]{1,20})(?![\s/-]|\.{1,2}/|~/|${PORT_MAPPING}))(?:(?=\\?["'])${VALUE}|${WORD})`,
      'g',
    ),
  },
  {
    kind: 'password',
    hint: /curl /,
    pattern: new RegExp(String.raw`( (?:-u ?|--user[ =])[^\s:]{1,200}:)${WORD}`, 'g'),
  },
  // kazoo logs its requests with Python's bytes literals, and Curator logs credentials as a list of bytes.
  { kind: 'password', hint: /passwd=b/, pattern: new RegExp(String.raw`(passwd=)${PYTHON_BYTES}`, 'g') },
  { kind: 'znodeData', hint: /b["']/, pattern: new RegExp(String.raw`(\bdata=|\): \()${PYTHON_BYTES}`, 'g') },
  { kind: 'digest', hint: /auth=\[/, pattern: /(\bauth=)\[-?\d[\d, -]*\]?/g },
  { kind: 'password', hint: /:\/\//, pattern: /(:\/\/[^\s:/@"]{0,200}:)(?!\d{1,5}[/,?])[^\s"]{1,200}(?=@)/g },
  { kind: 'password', hint: /:\/\//, pattern: /(:\/\/)[\w-]{20,200}(?=@)/g },
  {
    kind: 'password',
    hint: /@[\w.-]{1,200}:\d/,
    pattern: /((?:^|[\s=])[\w.-]{1,100}:)(?![\w:]{0,40}\/\/)[^\s"]{1,200}(?=@[\w.-]{1,200}:\d)/g,
  },
  // The client's trace of the connect response contains the session password.
  { kind: 'password', hint: /readConnectResult/, pattern: /(readConnectResult \d{1,10} 0x)\[[^\]]*\]?/g },
  // Jute prints a buffer as # and hexadecimal digits, as in `request:: '/a,#6869`.
  { kind: 'znodeData', hint: /#[\da-f]/, pattern: /((?:[,{]|:: ?)#)[\da-f]+/g },
  { kind: 'znodeData', hint: / (?:buf|bb|queuedBuffer) /, pattern: /( (?:buf|bb|queuedBuffer) (?:0x)?)[\da-f]{8,}/g },
  { kind: 'znodeData', hint: /\|[\da-f]{8}\| /, pattern: /(\|[\da-f]{8}\| ).{1,67}/g },
  // A full line of a PEM body is removed even if its BEGIN line is not part of the text.
  {
    kind: 'privateKey',
    hint: /(?:^|\s)[A-Za-z\d+/]{64}/,
    pattern: /(^|\s)(?=[a-z\d+/]{0,63}[A-Z])(?:[A-Za-z\d+/]{64}|[A-Za-z\d+/]{70})(?=\s|$)/g,
  },
];

/** These values say that there is no secret, and replacing them would suggest that there was one. */
const NOT_A_SECRET = /^(?:null|true|false|\[hidden\]|<hidden>|\[REDACTED\]|,)?$/;
/** The rest of an unquoted password that contains punctuation. It does not extend into the next `name=value`. */
const PASSWORD_TAIL = /(?:[,;}](?![\s"]|$|[\w.-]{1,200}=)[^\s,;}"]*){1,100}/y;
const REDACTED_AFTER_ARROW = /^> ?\\?["']?\[REDACTED\]/;
/** Matches a login whose password a pattern has removed. Its user helps to diagnose, and stays. */
const REDACTED_LOGIN = /^\\?["']?(?:digest:)?[^\s:"']{1,200}:\[REDACTED\](?![^\s"'\\])/;
const KEY_BEGIN = /BEGIN [A-Z\d ]{0,20}PRIVATE KEY/;
const KEY_END = /END [A-Z\d ]{0,20}PRIVATE KEY/;
const KEY_BODY = /[A-Za-z\d+/=]{40,}/g;
const KEY_LAST_LINE = /(?<=^|[\s"])[A-Za-z\d+/=]{1,39}(?=\\n|\s{0,20}$)/;
/** A key without an END line stops affecting the log after this many lines. A 16,384-bit RSA key has about 200. */
const MAX_KEY_LINES = 250;
/** Kubernetes and Hadoop put the name of a setting on one line, and its value on a later one. */
const SETTING_NAME =
  /\bname"?: "?([\w.-]{1,200})"?,?\s{0,20}$|<name>\s{0,20}([\w.-]{1,200})\s{0,20}<\/name>(?!.{0,2000}<\/value>)/;
const SETTING_VALUE = /(\bvalue"?: |<value>)(?:(?<=>)(?:<!\[CDATA\[.*|[^<]+)|(?<!>).+)/g;
const END_OF_SETTING = /value|<\/property>|\bname\b/;
/** Matches an element whose text begins on the next line. */
const OPEN_ELEMENT = /<([\w.-]{1,200})>\s{0,20}$/;
const ELEMENT_TEXT = /^(\s*)[^<\s][^<]*/g;
/** Matches a setting whose value is on the next line. The second group is the indicator of a block in YAML. */
const OPEN_SETTING = /(?<![\w.-])([\w.-]{1,200})"? ?[:=] ?(?:([|>][+-]?)|\\)?\s{0,20}$/;
const BLOCK_TEXT = /^(\s*)\S.*/g;
/** Captures the indentation and the name of a YAML map or list, whose entries follow. */
const OPEN_MAP = /^( {0,200})([\w.-]{1,200}):\s{0,20}$/;
const MAP_ENTRY_VALUE = /^( +(?:(?:- )?[\w.-]{1,200}: |- (?![\w.-]{1,200}:(?:\s|$))))\S.*/g;
/** Kubernetes lists the arguments of a container on separate lines. */
const OPEN_OPTION = /^\s*(?:- )?"?--?[\w.-]{0,60}(?:password|passwd|storepass|keypass|secret|token)"?,?\s*$/i;
const ARGUMENT_TEXT = /^(\s*(?:- )?)(?!"?-)\S.*/g;
const QUOTED_TEXT = /^(\s*)"(?:[^"\\]|\\.){0,4096}"(?! ?:)/g;
/** A description may come between the name and the value. */
const MAX_SETTING_LINES = 10;
const SECRET_BEFORE_BODY = /(?:pass|pwd|secret|token|credential|key|auth|cookie|digest|value|name)\w{0,20}:\s*$/i;
const MAX_SOURCES = 256;

/** What the earlier lines of one process mean for its next line. */
interface SourceState {
  keyLinesLeft: number;
  followsKeyBody: boolean;
  settingLinesLeft: number;
  /** Matches the secret in the next line, if this line has ended with its name. */
  nextValue: RegExp | null;
  /** The indentation of the secret name whose YAML map is open. */
  mapIndent: number | null;
}

const createState = (): SourceState => ({
  keyLinesLeft: 0,
  followsKeyBody: false,
  settingLinesLeft: 0,
  nextValue: null,
  mapIndent: null,
});

/** Redacts the lines of one file in order, because a secret may span several lines of one process. */
export class LogRedactor {
  /** How many secrets of each kind have been removed. */
  readonly counts: Record<SecretKind, number> = {
    password: 0,
    digest: 0,
    privateKey: 0,
    authorization: 0,
    znodeData: 0,
  };
  private readonly states = new Map<string | null, SourceState>();
  private readonly shape = createLineShape();
  private state = createState();

  /** A collector's prefix is set aside, so that the line is treated as it would be in the process's own file. */
  redactLine(line: string): string {
    readLineShape(`${line}\n`, 0, this.shape);
    const { origin, prefix } = this.shape;
    const source = this.states.has(origin) || this.states.size < MAX_SOURCES ? origin : null;
    this.state = this.states.get(source) ?? createState();
    this.states.set(source, this.state);
    const head = origin === null && getPrefixTime(prefix) === undefined ? '' : (prefix?.[0] ?? '');
    // In `Nov 14 08:13:53 host password: x`, the name of the secret looks like the name of a program.
    return SECRET_BEFORE_BODY.test(head) ? this.redactBody(line) : head + this.redactBody(line.slice(head.length));
  }

  private redactBody(line: string): string {
    let text = this.redactKeyBody(line);
    text = this.redactMapEntry(this.redactAnnouncedValue(text));
    this.trackOpenConstructs(line, text);

    for (const { kind, hint, pattern } of PATTERNS)
      if (hint.test(text)) text = this.replaceMatches(text, pattern, kind);
    if (text.includes('%3')) text = this.redactEncodedUrls(text);

    if (!mayContainSecret(text)) return text;
    this.trackSecretNames(line, text);
    return this.redactNamedSecrets(text);
  }

  /** Removes the value of a secret whose name was on an earlier line. */
  private redactAnnouncedValue(line: string): string {
    const { nextValue, settingLinesLeft } = this.state;
    const text = nextValue === null ? line : this.replaceMatches(line, nextValue, 'password');
    return settingLinesLeft > 0 ? this.replaceMatches(text, SETTING_VALUE, 'password') : text;
  }

  private redactMapEntry(line: string): string {
    const { state } = this;
    if (state.mapIndent !== null && line.search(/[^ ]/) <= state.mapIndent) state.mapIndent = null;
    return state.mapIndent === null ? line : this.replaceMatches(line, MAP_ENTRY_VALUE, 'password');
  }

  /**
   * Notes whether the line leaves an XML element, a YAML block or an option open, so that a secret follows on the next
   * line. It also counts down the lines of a secret setting.
   *
   * @param text The line as far as it has been redacted.
   */
  private trackOpenConstructs(line: string, text: string): void {
    const { state } = this;
    const isSecretSetting = state.settingLinesLeft > 0;

    state.nextValue = opensSecretElement(text, isSecretSetting) ? ELEMENT_TEXT : null;
    if (isSecretSetting && OPEN_SETTING.exec(line)?.[2] !== undefined) state.nextValue = BLOCK_TEXT;
    if (OPEN_OPTION.test(line)) state.nextValue = ARGUMENT_TEXT;

    if (isSecretSetting) {
      const endsSetting = END_OF_SETTING.test(text.replace(/<description>.*/, ''));
      state.settingLinesLeft = endsSetting ? 0 : state.settingLinesLeft - 1;
    }
  }

  /** Notes whether the line names a secret whose value is on a later line. */
  private trackSecretNames(line: string, text: string): void {
    const { state } = this;

    const [, setting, block] = OPEN_SETTING.exec(line) ?? [];
    if (setting !== undefined && isSecretName(setting)) state.nextValue = block ? BLOCK_TEXT : QUOTED_TEXT;

    const [, margin = '', map] = OPEN_MAP.exec(line) ?? [];
    if (map !== undefined && isSecretName(map)) state.mapIndent ??= margin.length;

    const [, variable, property] = SETTING_NAME.exec(text) ?? [];
    if (variable !== undefined && namesSecret(variable)) state.settingLinesLeft = 1;
    if (property !== undefined && namesSecret(property)) state.settingLinesLeft = MAX_SETTING_LINES;
  }

  /** Dubbo names its znodes with percent-encoded URLs. */
  private redactEncodedUrls(text: string): string {
    return text.replace(/[^\s'",]+/g, (word) =>
      maskSecretsInPath(word).replaceAll(SECRET_MASK, (mask) => this.mask(mask, 'password')),
    );
  }

  private replaceMatches(text: string, pattern: RegExp, kind: SecretKind): string {
    return text.replace(pattern, (match, kept: string) => kept + this.mask(match.slice(kept.length), kind));
  }

  /** Keeps the quotes around a value and the escape after it, so that a line of JSON stays valid. */
  private mask(value: string, kind: SecretKind | null): string {
    const opening = /^\\?["']/.exec(value)?.[0] ?? '';
    const isClosed = opening !== '' && value.length >= 2 * opening.length && value.endsWith(opening);
    const closing = isClosed ? opening : (/(?<!\\)\\n?$/.exec(value.slice(-3))?.[0] ?? '');
    if (NOT_A_SECRET.test(value.slice(opening.length, value.length - closing.length))) return value;
    if (kind !== null) this.counts[kind]++;
    return opening + REDACTED + closing;
  }

  private redactNamedSecrets(text: string): string {
    let result = '';
    let position = 0;
    for (const span of findSecretSpans(text)) {
      const start = Math.max(span.start, position);
      const end = findPasswordEnd(text, span);
      // The value after `=>` has already been removed.
      if (end <= start || REDACTED_AFTER_ARROW.test(text.slice(start, start + 14))) continue;
      if (isRedactedLogin(text.slice(start, end))) continue;
      const isKey = text.slice(Math.max(0, start - 20), start).includes('KEY-----');
      result += text.slice(position, start) + this.mask(text.slice(start, end), isKey ? null : 'password');
      position = end;
    }
    return result + text.slice(position);
  }

  private redactKeyBody(line: string): string {
    if (line.includes('PRIVATE KEY') && KEY_BEGIN.test(line)) {
      this.counts.privateKey++;
      this.state.keyLinesLeft = KEY_END.test(line) ? 0 : MAX_KEY_LINES;
      // findSecretSpans finds the part of the key that is on this line.
      return line;
    }
    if (this.state.keyLinesLeft === 0) return line;
    const isEnd = KEY_END.test(line);
    this.state.keyLinesLeft = isEnd ? 0 : this.state.keyLinesLeft - 1;
    const text = line.replace(KEY_BODY, REDACTED);
    const isLastLine = text === line && this.state.followsKeyBody && !isEnd;
    this.state.followsKeyBody = text !== line && !isEnd;
    return isLastLine ? line.replace(KEY_LAST_LINE, REDACTED) : text;
  }
}

const namesSecret = (name: string): boolean => isSecretName(name) || suggestsLogin(name);

/** Whether the text ends with the start tag of an element that holds a secret. */
function opensSecretElement(text: string, isInSecretSetting: boolean): boolean {
  const element = text.includes('<') ? OPEN_ELEMENT.exec(text)?.[1] : undefined;
  if (element === undefined) return false;
  if (element === 'value') return isInSecretSetting;
  return element === 'identity' || isSecretName(element);
}

const isRedactedLogin = (value: string): boolean =>
  REDACTED_LOGIN.test(value) && !mayContainSecret(value.replace(REDACTED_LOGIN, ''));

function findPasswordEnd(text: string, { start, end }: SecretSpan): number {
  if (/^(?:\\?["']|\[|\{[\s"])/.test(text.slice(start, start + 2))) return end;
  PASSWORD_TAIL.lastIndex = end;
  return PASSWORD_TAIL.test(text) ? PASSWORD_TAIL.lastIndex : end;
}

/** Removes the secrets from one message, which may have several lines. Call it before shortening the message. */
export function redactLogText(text: string): string {
  const redactor = new LogRedactor();
  return text.replace(/[^\r\n]+/g, (line) => redactor.redactLine(line));
}
