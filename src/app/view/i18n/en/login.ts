/** Messages for adding credentials to an open session. */

export const addCredentialsMessages = {
  offer: 'Add credentials…',
  title: 'Add credentials',
  text: 'They join those of the running session of “{name}”.',
  keep: 'Save them with the connection',
  replace: 'Replace the saved password',
  add: 'Add',
  failed: 'The credentials were not added',
  still:
    '{path} is still locked. ZooKeeper takes a wrong password without a word: check it, or try another user. A user of SASL or Kerberos is not a digest user, and goes under Login in the connection’s settings.',
  notKept: 'They work, and were not saved with the connection',
};
