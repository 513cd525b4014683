/** Describes in English what the parser expected in an invalid line of a rules file. */

export const RULE_SYNTAX_ERROR_TEXTS = {
  rule: 'a rule name (see "zooscope rules") or one of these keywords: in, below, probe, webhook, command, desktop',
  limit: 'a threshold such as "> 200 ms", a duration such as "for 5 min", or "off"',
  duration: 'a duration such as "for 5 min", or "off". This rule does not accept a threshold',
  demand: 'a path followed by "only", "never", "at least" or "at most", such as "in /brokers/ids at least 3"',
  ms: 'a duration with a unit, such as 200 ms, 30 s or 5 min',
  count: 'a number, such as 1000',
  bytes: 'a size, such as 500 MB',
  percent: 'a percentage from 0% to 100%',
  onOff: '"on" or "off"',
  webhook: 'a URL that starts with https:// or http://',
  webhookFormat: 'dingtalk, feishu, wecom or teams after the URL (only dingtalk and feishu accept "secret KEY")',
  command: 'the name of a program in the alarm-commands folder, without a path or arguments',
  fewer: 'at most 50 path rules, 10 webhooks and 10 commands',
  version: 'version 1, 2 or 3. These rules were written by a newer version of Zooscope',
};
