import type { secretMessages } from '#core/messages/secrets.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const secret: BackendTranslations<typeof secretMessages> = {
  area: 'secret',
  messages: {
    wrongPassphrase: '口令不正确，无法解锁已保存的密码',
    passphraseRequired: '需要设置口令才能加密保存密码',
    currentPassphraseRequired: '已保存的密码处于锁定状态。请输入当前口令后再修改存储方式',
    locked: '密码存储处于锁定状态，无法保存密码。请先输入口令解锁',
    keychainUnavailable: '系统钥匙串不可用：{cause}',
    noKeychain: '未找到钥匙串',
    waitCancelled: '已取消等待系统钥匙串。请解锁钥匙串后重试',
    keyringMissing: '未安装可选依赖 @napi-rs/keyring',
    desktopOnly: '已保存的密码只能由桌面应用读取，其他程序无法获取加密密钥',
    systemKeychainFailed: '无法访问系统钥匙串：{cause}',
    desktopKeychainFailed:
      '无法访问 Electron 的钥匙串：{cause}。请解锁后重试。如果该钥匙串已永久丢失，请将 secrets 文件夹移出 Zooscope 的数据文件夹，然后重新输入密码',
    fileFailed: '无法访问密码文件：{cause}',
    fileBusy: '其他进程正在反复修改密码文件，无法保存。请重试',
    fileUnreadable: '无法读取已保存的密码：{file} 已损坏。如果不再需要这些密码，请将该文件移到其他位置',
    memoryOnly: '此版本的 Zooscope 不支持保存密码',
    notSaved: '保存密码失败：{cause}',
  },
};
