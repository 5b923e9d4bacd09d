import type { Difference } from './differences.ts'

export const tcpDifferences: readonly Difference[] = [
  {
    why: 'An address that does not match -4 or -6 is a wrong call, and the service was not asked: UNKNOWN.',
    cases: [
      ['mail: -H 127.0.0.1 -p {port} -6', { check_tcp: 2 }, 3],
      ['mail on ::1: -H ::1 -p {port} -4', { check_tcp: 2 }, 3],
    ],
  },
  {
    why: 'A name that this host cannot resolve does not show whether the service works: UNKNOWN.',
    cases: [['nobody: -H nosuch.invalid -p 25', { check_tcp: 2 }, 3]],
  },
  {
    why: 'If the text is not in the first -m bytes, our check reports a mismatch. check_tcp reports OK, although it has not seen the text.',
    cases: [
      ['mail: -H 127.0.0.1 -p {port} -m 3 -e ESMTP', { check_tcp: 0 }, 1],
      ['banner of 10 MB: -H 127.0.0.1 -p {port} -e 220 -m 1000', { check_tcp: 0 }, 1],
      ['never stops talking: -H 127.0.0.1 -p {port} -e 220 -m 1000', { check_tcp: 0 }, 1],
    ],
  },
  {
    why: 'Our check also reads what follows a NUL character, so -e works for binary greetings such as that of MySQL.',
    cases: [['banner with NUL: -H 127.0.0.1 -p {port} -e lo', { check_tcp: 1 }, 0]],
  },
  {
    why: 'Our check verifies certificates unless --no-verify is given, because clients reject such a server. The other plugins accept any certificate, and stay OK.',
    cases: [
      ['mail, TLS, expired: -H 127.0.0.1 -p {port} -S', { check_tcp: 0 }, 2],
      ['mail, TLS, self-signed: -H 127.0.0.1 -p {port} -S', { check_tcp: 0 }, 2],
      ['mail, TLS, self-signed: -H 127.0.0.1 -p {port} -D 30', { check_tcp: 0 }, 2],
    ],
  },
  {
    why: 'Our check requires a port. check_tcp uses port 0 and blames the server.',
    cases: [['nobody: -H 127.0.0.1', { check_tcp: 2 }, 3]],
  },
  {
    why: 'Our check rejects an invalid value. check_tcp uses 0 or the beginning of the value.',
    cases: [
      ['nobody: -H 127.0.0.1 -p 65537', { check_tcp: 2 }, 3],
      ['mail: -H 127.0.0.1 -p {port} -w foo', { check_tcp: 1 }, 3],
      ['mail: -H 127.0.0.1 -p {port} -w 5%', { check_tcp: 0 }, 3],
      ['mail: -H 127.0.0.1 -p {port} -c foo', { check_tcp: 2 }, 3],
    ],
  },
  {
    why: 'An empty threshold counts as none, so an unset macro causes no false alarm. check_tcp uses 0.',
    cases: [["mail: -H 127.0.0.1 -p {port} -w ''", { check_tcp: 1 }, 0]],
  },
  {
    why: 'Our check rejects an empty host, which an unset macro causes. check_tcp blames the server.',
    cases: [["nobody: -H '' -p 25", { check_tcp: 2 }, 3]],
  },
  {
    why: 'Our check rejects a -w that is looser than -c, because the warning would never appear.',
    cases: [['mail: -H 127.0.0.1 -p {port} -w 5 -c 1', { check_tcp: 0 }, 3]],
  },
  {
    why: 'Our check reads a threshold as a range, as the guidelines for plugins say. check_tcp ignores all after the first number.',
    cases: [['mail: -H 127.0.0.1 -p {port} -w 1:5', { check_tcp: 0 }, 1]],
  },
  {
    why: 'Our check takes a plain word as the host, and rejects a second one. check_tcp ignores the word.',
    cases: [['mail: -H 127.0.0.1 -p {port} extra', { check_tcp: 0 }, 3]],
  },
  {
    why: 'Our check rejects -4 and -6 together. The other plugins use the last one.',
    cases: [['mail: -H 127.0.0.1 -p {port} -4 -6', { check_tcp: 2 }, 3]],
  },
  {
    why: 'Our check rejects a delay longer than the timeout. check_tcp waits and blames the server.',
    cases: [['mail: -H 127.0.0.1 -p {port} -t 1 -d 2', { check_tcp: 2 }, 3]],
  },
  {
    why: 'Our check rejects the options that check_tcp accepts and ignores. Remove them. Our --protocol selects a protocol handshake.',
    cases: [
      ['mail: -H 127.0.0.1 -p {port} -C 554 -W 450', { check_tcp: 0 }, 3],
      ['mail: -H 127.0.0.1 -p {port} --critical-codes=554 --warning-codes=450', { check_tcp: 0 }, 3],
      ['mail: -H 127.0.0.1 -p {port} --protocol=tcp', { check_tcp: 0 }, 3],
    ],
  },
  {
    why: 'Our check does not connect to Unix sockets: a VIP has none.',
    cases: [['nobody: -H /nosuch.socket', { check_tcp: 2 }, 3]],
  },
  {
    why: 'Our check reports the worst problem. In check_tcp, a mismatch hides a slow answer, and an expiring certificate hides a mismatch.',
    cases: [
      ['mail: -H 127.0.0.1 -p {port} -e 554 -M ok -w 0.000001', { check_tcp: 0 }, 1],
      ['mail, TLS, expires in 5 days: -H 127.0.0.1 -p {port} -D 30 -e 554 -M crit', { check_tcp: 1 }, 2],
    ],
  },
  {
    why: 'In our check, -E applies to -s and -q in any order, so it also works if the monitoring system sorts the arguments. In check_tcp, it applies only to the options after it.',
    cases: [["echo: -H 127.0.0.1 -p {port} -s 'a\\tb' -E -e 'a\\tb'", { check_tcp: 0 }, 1]],
  },
  {
    why: 'Our check reads the letters after -S as a TLS version, as check_http does. Write -S as a word of its own.',
    cases: [['mail, TLS: -H 127.0.0.1 -p {port} -Se 220', { check_tcp: 0 }, 3]],
  },
  {
    why: 'Our check rejects -D 14,30, because the days for WARNING come first. check_tcp accepts it, but stays OK until 14 days are left. Use -D 30,14.',
    cases: [['mail, TLS: -H 127.0.0.1 -p {port} -D 14,30', { check_tcp: 0 }, 3]],
  },
]
