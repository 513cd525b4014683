/** Messages for the unread changes in a znode's editor. */

export const lineMarksMessages = {
  label: 'Unread change',
  summary: {
    settings: '{n} {n|setting|settings} changed {when}',
    lines: '{n} {n|line|lines} changed {when}',
    changed: 'The data changed {when}',
    same: 'The data was written {when}, and is the same as before',
    aclChanged: 'The ACL changed, which was noticed {when}',
    created: 'The znode was created, and last written {when}',
    recreated: 'The znode was recreated, and last written {when}',
    often: 'This znode changes often, so its changes are not marked',
  },
  at: 'at {time}',
  lastAt: 'in {n} writes, the last at {time}',
  by: 'by {time}',
  showInHistory: 'Show in History',
  was: 'was {old}, {time}',
  empty: '(empty)',
  added: 'added, {time}',
  changed: 'changed, {time}',
  removed: 'removed, {time}',
  removedLines: 'removed, {time}:\n{old}',
  removedSetting: '{key} removed, {note}',
  ofSetting: '{key}: {note}',
  more: 'and {n} more',
  ofLine: 'Line {line}: {notes}',
};
