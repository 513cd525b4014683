/** Messages for choosing and unlocking the password storage. */

import type { TranslationOf } from '../message-types.ts';
import type { passwordStorageMessages as en } from '../en/password-storage.ts';

export const passwordStorageMessages: TranslationOf<typeof en> = {
  kept: {
    macKeychain: '密码由 macOS 钥匙串保护。',
    windowsKeychain: '密码由 Windows 凭据管理器保护。',
    linuxKeychain: '密码由系统钥匙串保护。',
    desktopKeychain: '密码由系统钥匙串保护，仅桌面版可用。',
    passphraseFile: '密码保存在由您的口令加密的文件中。',
    memory: '密码只保留到 Zooscope 退出。',
  },
  change: '更改…',
  title: '保存密码',
  text: '对所有连接生效。已保存的密码会一并移过去。',
  kinds: {
    keychain: '由系统钥匙串保护',
    passphrase: '保存在由口令加密的文件中',
    memory: '只保留到 Zooscope 退出',
  },
  hints: {
    keychain: '登录系统后自动可用。',
    passphrase: 'Zooscope 每次运行时询问一次口令。',
    memory: '每个密码都需要重新输入。此前保存的密码也会删除。',
  },
  noKeychain: '此处没有可用的钥匙串：{why}',
  passphrase: '口令',
  current: '当前口令',
  new: '新口令',
  repeat: '再输入一次',
  differs: '两次输入不一致。',
  anew: '我忘记了口令',
  anewHint: '此前保存的密码将丢失。连接会保留。',
  keepFailed: '密码仍保存在原处',
  unlockTitle: '打开已保存的密码',
  unlockText: '您的密码保存在由口令加密的文件中。在 Zooscope 退出之前只需输入一次口令。',
  unlock: '打开',
  unlockFailed: '未能打开密码',
  wrong: '口令不正确。',
  notNow: '暂不',
  forgotten: '忘记了？',
};
