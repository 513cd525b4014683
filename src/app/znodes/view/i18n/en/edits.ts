/** Messages about unsaved edits, and about saves that are unfinished or have failed. */

export const editsMessages = {
  what: { data: '{path}', acl: 'the ACL of {path}', values: '{n} {n|value|values} below {path}' },
  result: {
    failed: 'Could not save {what}',
    conflict: 'Did not save {what}, because of another client’s change',
    unknown: 'The server did not confirm the save of {what}. It may have been applied',
    withdrawn: 'Withdrew the save of {what}',
    tooLate: 'It is too late to withdraw the save of {what}. Waiting for the server’s reply…',
    savedAnyway: 'It was too late to withdraw the save of {what}. You can undo it in the Activity view.',
  },
  status: {
    edited: 'Edited',
    waiting: 'Waiting to be sent',
    sent: 'Sent, waiting for the reply',
    failed: 'The write failed',
    conflict: 'In conflict',
    unknown: 'The result of the write is unknown',
  },
  count: {
    edited: '{n} unsaved',
    failed: '{n} failed',
    conflict: '{n} in conflict',
    unknown: '{n} unconfirmed',
  },
  closing: {
    waiting: 'The save of {path} has not been sent yet. Discarding the changes withdraws it.',
    sent: 'The save of {path} was already sent, so it is too late to withdraw it. Only later changes can be discarded.',
    unknown: 'The last save of {path} may have been applied. Discarding the changes does not undo it.',
  },
  show: 'Show',
  discarded: 'Discarded your changes to {path}',
  editedAgain: 'Nothing was restored, because {path} has newer changes',
};
