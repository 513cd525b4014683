/** Messages for the marks of unread changes on tabs and rows. */

export const unreadMessages = {
  mark: {
    changed: 'Changed since you last saw it',
    aclChanged: 'ACL changed since you last saw it',
    created: 'Created since you last looked',
    recreated: 'Recreated since you last saw it',
    deleted: 'Deleted since you last saw it',
    below: 'Unread change below',
    childDeleted: 'Child deleted since you last looked',
    often: 'Changes often',
  },
  setting: 'Mark unread changes',
  settingHint:
    'Marks the znodes that you have opened, watched or added to favourites when another client changes them. It reads up to 100 stats per minute for each connection.',
};
