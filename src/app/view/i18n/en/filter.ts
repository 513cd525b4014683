/** Messages for syntax errors in a filter expression. Each describes what the parser expected at the error position. */

export const filterSyntaxMessages = {
  expected: {
    condition: 'a condition, such as name *.json',
    word: 'a word of the filter, such as size, children or changed',
    text: 'a text to look for; one with blanks or signs stands in quotes',
    joining: 'the words and, or, not',
    quote: 'a closing quote',
    bracket: 'a closing bracket',
    expression: 'a regular expression in quotes, such as ~ "db-[0-9]+", without back references and lookaround',
    jsonPath: 'a JSON path, such as $.db.hosts[0]',
    path: 'a path, such as /config',
    kind: 'persistent, ephemeral, sequential, container or ttl',
    number: 'a number, such as > 1000',
    size: 'a size, such as > 100 kB',
    when: 'within, before or after',
    age: 'more or less than a time, such as > 30 d',
    moment: 'a time such as 10 min, 2 h or 30 d, or a date such as 2026-01-31',
    owner: 'a session such as 0x1000a1f3c5e0003, or the IP address of a client',
    right: 'read, write, create, delete or admin',
    shorter: 'at most 2,000 characters',
  },
};
