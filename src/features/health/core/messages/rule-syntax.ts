/** Describes in English what the parser expected in an invalid line of a rules file. */

export const RULE_SYNTAX_ERROR_TEXTS = {
  rule: 'the name of a rule (zooscope rules lists them), or in, below, probe, webhook, command or desktop',
  limit: 'a limit such as > 200 ms, a duration such as for 5 min, or off',
  duration: 'a duration such as for 5 min, or off: this rule has no limit',
  demand: 'a path and only, never, at least or at most, as in: in /brokers/ids at least 3',
  ms: 'a time with its unit, such as 200 ms, 30 s or 5 min',
  count: 'a number, such as 1000',
  bytes: 'a size, such as 500 MB',
  percent: 'a share from 0 to 100%',
  onOff: 'on or off',
  webhook: 'a URL that begins with https:// or http://',
  webhookFormat: 'dingtalk, feishu, wecom or teams after the URL; only the first two may be followed by "secret KEY"',
  command: 'the name of a program in the folder alarm-commands, without a path or arguments',
  fewer: 'at most 50 path rules, 10 webhooks and 10 commands',
  encoding: 'UTF-8 text: save the file as UTF-8',
  version: 'version 1 or 2: these rules were written by a newer release',
};
