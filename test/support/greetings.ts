/** What servers send first, with one character for each byte. */

const packet = (number: number, body: string): string =>
  `${String.fromCharCode(body.length, 0, 0, number)}${body}`

export const greetings = {
  ssh: 'SSH-2.0-OpenSSH_9.2p1 Debian-2\r\n',
  smtp: '220 mail.example.com ESMTP Postfix\r\n',
  postscreen: '220-mail.example.com ESMTP\r\n220 mail.example.com ESMTP\r\n',
  pop3: '+OK Dovecot ready.\r\n',
  imap: '* OK [CAPABILITY IMAP4rev1] Dovecot ready.\r\n',
  mysql: packet(
    0,
    `\n5.5.5-10.11.6-MariaDB\0\x05\0\0\0abcdefgh\0\xfe\xf7\x08\x02\0\xff\x81\x15${'\0'.repeat(10)}ijklmnopqrst\0mysql_native_password\0`,
  ),
  mysqlBlocked: packet(0, "\xff\x69\x04Host '192.0.2.3' is blocked because of many connection errors"),
  vnc: 'RFB 003.008\n',
} as const

/** The answers of MariaDB to a login. */
export const mysqlAnswers = {
  denied: packet(2, "\xff\x15\x04#28000Access denied for user ''@'d2' (using password: NO)"),
  accepted: packet(2, '\0\0\0\x02\0\0\0'),
  otherPlugin: packet(2, `\xfeclient_ed25519\0${'n'.repeat(32)}`),
} as const
