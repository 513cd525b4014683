import type { tlsMessages } from '#core/messages/tls.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const tls: BackendTranslations<typeof tlsMessages> = {
  area: 'tls',
  messages: {
    tlsOnlyPort: '该端口只接受 TLS 连接。请为此连接启用 TLS，或改用明文端口',
    plaintextPort: '该端口未启用 TLS。请为此连接关闭 TLS，或改用 TLS 端口',
    httpPort: '该端口提供的是 HTTP 服务，不是 ZooKeeper 客户端端口',
    closedBeforeHandshake: '连接在 TLS 握手前已关闭',
    clientCertificateRequired: '服务器要求提供客户端证书。请指定您的证书文件',
    clientCertificateRejected: '服务器拒绝了客户端证书。请使用由服务器信任的 CA 签发的证书',
    alertBadCertificate: '服务器认为客户端证书无效（bad_certificate）',
    alertUnsupportedCertificate: '服务器不支持此类型的客户端证书（unsupported_certificate）',
    alertCertificateRevoked: '客户端证书已被吊销，服务器拒绝连接（certificate_revoked）',
    alertCertificateExpired: '客户端证书已过期，服务器拒绝连接（certificate_expired）',
    alertCertificateUnknown: '服务器不信任客户端证书的签发者（certificate_unknown）',
    alertUnknownCa: '服务器无法识别签发客户端证书的 CA（unknown_ca）',
    alertAccessDenied: '该客户端证书无权访问此服务器（access_denied）',
    alertCertificateRequired: '服务器未接受此客户端证书，请更换证书（certificate_required）',
    noCommonVersion: '服务器不支持 TLS 1.2 和 TLS 1.3。请在服务器上至少启用其中一个版本（ssl.enabledProtocols）',
    noCommonCipher:
      '服务器与 Zooscope 没有共同支持的加密套件或证书类型。请启用 ECDHE + GCM 套件（ssl.ciphersuites），并使用 RSA、ECDSA 或 Ed25519 证书',
    noCommonCipherOnDesktop:
      '服务器与桌面应用没有共同支持的加密套件或证书类型。桌面应用不支持 DHE 套件、大多数使用 SHA-2 的 CBC 套件，以及 RSA-PSS、Ed448 和 DSA 密钥。请在服务器上启用 ECDHE + GCM 套件（ssl.ciphersuites），并使用 RSA、ECDSA 或 Ed25519 证书。也可以改用 Node.js 运行 Zooscope',
    handshakeTimedOut: 'TLS 握手超时。请重试，并检查服务器负载',
    handshakeClosed: '服务器在 TLS 握手期间关闭了连接，可能是双方没有共同支持的加密套件或证书类型。请查看服务器日志',
    handshakeClosedOnDesktop:
      '服务器在 TLS 握手期间关闭了连接。服务器可能要求使用桌面应用不支持的算法：DHE 套件、大多数使用 SHA-2 的 CBC 套件，或 RSA-PSS、Ed448 和 DSA 密钥。请查看服务器日志',
    handshakeFailed: 'TLS 握手失败：{cause}',
    unverifiableChain:
      '服务器的证书链使用了 {algorithm}，桌面应用无法验证。请核对指纹后接受该证书，或在 Node 上运行 Zooscope',
    noServerCertificate: '服务器未提供证书',
    wrongHost: '服务器证书适用于 {names}，与 {host} 不匹配。请使用证书中的主机名连接，或接受该证书（仅对此服务器生效）',
    noHostNames: '服务器证书不含任何主机名，无法匹配 {host}。请重新签发证书，或接受该证书（仅对此服务器生效）',
    moreNames: '{names} 及另外 {n} 个主机名',
    expired: '服务器证书已于 {day} 过期。请在服务器上更新证书',
    caExpired: 'CA 证书 {subject} 已于 {day} 过期。请在服务器上更新证书',
    notYetValid: '服务器证书要到 {day} 才生效。请检查本机和服务器的时钟',
    caNotYetValid: 'CA 证书 {subject} 要到 {day} 才生效。请检查本机和服务器的时钟',
    selfSigned: '服务器使用的是自签名证书。请先核对指纹，再接受该证书或将证书加入 CA 证书文件',
    invalidCertificate: '服务器证书不能用于此连接。请重新签发证书',
    weakKey: '证书 {subject} 的密钥强度不足（{algorithm}）。请使用至少 2048 位的 RSA 密钥或 ECDSA 密钥重新签发',
    weakDigest: '证书 {subject} 的签名摘要算法强度不足（{algorithm}）。请使用 SHA-256 重新签发',
    untrustedCa: '服务器证书的签发者 {issuer} 不是受信任的 CA',
    incompleteChain:
      '证书 {subject} 的签发者 {issuer} 不是受信任的 CA，服务器也未发送签发者的证书。如果签发者是中间 CA，请将中间证书加入服务器的密钥库',
    addToCaFile: '如需信任该 CA，请将该 CA 的证书加入 CA 证书文件',
    specifyCaFile: '如需信任该 CA，请将其证书文件指定为此连接的 CA 证书',
  },
};
