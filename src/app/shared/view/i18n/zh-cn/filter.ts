/** Messages for syntax errors in a filter expression. Each describes what the parser expected at the error position. */

import type { filterMessages as en } from '../en/filter.ts';
import type { TranslationOf } from '../message-types.ts';

export const filterMessages: TranslationOf<typeof en> = {
  expected: {
    condition: '筛选条件，例如 name *.json',
    word: '条件关键字，例如 size、children 或 changed',
    text: '要查找的文本；含空格或符号时请加引号',
    joining: '关键字 and、or 或 not',
    quote: '右引号',
    bracket: '右括号',
    expression: '带引号的正则表达式（如 ~ "db-[0-9]+"），不支持反向引用和零宽断言',
    jsonPath: '有效的 JSON 路径，例如 $.db.hosts[0]',
    path: '路径，例如 /config',
    kind: '节点类型：persistent、ephemeral、sequential、container 或 ttl',
    number: '数字，例如 > 1000',
    size: '大小，例如 > 100 kB',
    when: '关键字 within、before 或 after',
    age: '比较符和时长，例如 > 30 d',
    moment: '时长（如 10 min、2 h、30 d）或时间（如 2026-01-31、14:05、yesterday）',
    owner: '会话 ID（如 0x1000a1f3c5e0003）或客户端的 IP 地址',
    right: '权限：create、delete、read、write 或 admin',
    shorter: '不超过 2,000 个字符的筛选条件',
  },
};
