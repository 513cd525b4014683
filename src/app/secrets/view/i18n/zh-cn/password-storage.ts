/** Messages for choosing and unlocking the password storage. */

import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';
import type { passwordsMessages as en } from '../en/password-storage.ts';

export const passwordsMessages: TranslationOf<typeof en> = {
  kept: {
    macKeychain: '密码由 macOS 钥匙串保护。',
    windowsKeychain: '密码由 Windows 凭据管理器保护。',
    linuxKeychain: '密码由系统钥匙串保护。',
    desktopKeychain: '密码由系统钥匙串保护，只能在桌面应用中使用。',
    passphraseFile: '密码保存在用口令加密的文件中。',
    memory: '密码不会保存，退出 Zooscope 后需重新输入。',
  },
  change: '修改…',
  title: '密码存储方式',
  text: '此设置对所有连接生效。更改后，已保存的密码会迁移到新的存储位置。',
  kinds: {
    keychain: '系统钥匙串',
    passphrase: '加密文件',
    memory: '不保存密码',
  },
  hints: {
    keychain: '登录系统后自动解锁。',
    passphrase: '每次启动 Zooscope 后需输入一次口令。',
    memory: '切换到此选项会删除所有已保存的密码。之后每次启动 Zooscope 都需重新输入密码。',
  },
  noKeychain: '系统钥匙串不可用：{why}',
  passphrase: '口令',
  current: '当前口令',
  new: '新口令',
  repeat: '确认口令',
  differs: '两次输入的口令不一致。',
  startOver: '我忘记了口令',
  startOverHint: '重置口令后，已保存的密码将全部丢失，连接不受影响。',
  keepFailed: '修改密码存储方式失败',
  keychainWaitTitle: '正在等待系统钥匙串',
  keychainWaitText: '如果钥匙串要求解锁，请立即解锁，其窗口可能被本窗口遮挡。取消后不会读取或保存任何密码。',
  unlockTitle: '解锁已保存的密码',
  unlockText: '请输入口令以解锁已保存的密码。退出 Zooscope 前无需再次输入。',
  unlock: '解锁',
  unlockFailed: '无法解锁已保存的密码',
  wrong: '口令不正确。',
  notNow: '暂不解锁',
  forgotten: '忘记口令？',
};
