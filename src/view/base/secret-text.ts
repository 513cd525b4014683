/** What looks like a secret by its name, and is not shown until somebody asks. */

export const HIDDEN = '••••••';
/** Words that name what is not for every eye; `key` alone or at the end, as in `apiKey` and `signing.key`. */
const SECRET = /^(password|passwd|pwd|passphrase|secrets?|tokens?|credentials?|apikey|privatekey)$/;

/** Whether a name, or one above it in the subtree, says that its value is a secret. */
export function isSecret(name: string): boolean {
  return name.split('/').some((part) => {
    const words = part.replace(/([a-z0-9])([A-Z])/g, '$1 $2').toLowerCase().split(/[^\p{L}\p{N}]+/u).filter((word) => word !== '');
    return words.some((word) => SECRET.test(word)) || words.at(-1) === 'key' || words.at(-1) === 'keys';
  });
}

/** Values in a text that are named like secrets, as in `db.password=x` or `"apiToken": "x"`, are dotted out. */
export const withoutSecrets = (text: string): string =>
  text.replace(/(["']?)([\w.-]+)\1(\s*[=:]\s*)("(?:[^"\\]|\\.)*"|'[^']*'|[^\s,;}]+)/g, (whole, _quote: string, name: string, _between: string, value: string) =>
    (isSecret(name) ? whole.slice(0, whole.length - value.length) + HIDDEN : whole));
