import type { Difference } from './differences.ts'

const both = (exit: number) => ({ check_http: exit, check_curl: exit })

export const httpDifferences: readonly Difference[] = [
  {
    why: 'An address that does not match -4 or -6 is a wrong call, and the service was not asked: UNKNOWN.',
    cases: [
      ['web: -I 127.0.0.1 -p {port} -6', both(2), 3],
      ['web on ::1: -I ::1 -p {port} -4', both(2), 3],
    ],
  },
  {
    why: 'A name that this host cannot resolve does not show whether the service works: UNKNOWN.',
    cases: [
      ['nobody: -I nosuch.invalid', both(2), 3],
      ['nobody: -H nosuch.invalid -t 5', both(2), 3],
    ],
  },
  {
    why: 'Our check rejects options that contradict each other. The other plugins ignore one of them.',
    cases: [
      ['web: -I 127.0.0.1 -p {port} -j HEAD -s Welcome', both(2), 3],
      ['web: -I 127.0.0.1 -p {port} -N -s Welcome', both(2), 3],
      ['web: -I 127.0.0.1 -p {port} -s Welcome --invert-regex', both(0), 3],
      ['web: -I 127.0.0.1 -p {port} -u /status/302 -e 302 -f critical', both(0), 3],
    ],
  },
  {
    why: 'Our check reports a redirect as -f says, also if -e accepts its status line. The other plugins ignore -f, and stay OK.',
    cases: [['web: -I 127.0.0.1 -p {port} -u /status/302 -e HTTP -f critical', both(0), 2]],
  },
  {
    why: 'Our check rejects a word that may be the rest of a secret without quotes, also a short host name after -a. The other plugins take it for the host. Use quotes, or -H.',
    cases: [['web: -I 127.0.0.1 -p {port} -k Authorization: k7f3a9c2', both(0), 3]],
  },
  {
    why: 'A Host header given with -k replaces our own, as in check_curl, so the call checks the site that it names. check_http ignores it unless -H is given.',
    cases: [
      [
        "web: -I 127.0.0.1 -p {port} -k 'Host: other.example.com' -u /echo -s other.example.com",
        { check_http: 2 },
        0,
      ],
    ],
  },
  {
    why: 'Our check sends the credentials of -b, as check_http does, so that -I can name a proxy. check_curl drops them here.',
    cases: [
      [
        'web: -I 127.0.0.1 -p {port} -b monitor:s3cret -u /echo -s bW9uaXRvcjpzM2NyZXQ=',
        { check_curl: 2 },
        0,
      ],
      ['web: -I 127.0.0.1 -p {port} -b monitor:s3cret -u /echo -s Proxy-Authorization', { check_curl: 2 }, 0],
    ],
  },
  {
    why: 'Our check rejects a path that is not valid in a URL. The other plugins send it and blame the server.',
    cases: [
      ['web: -I 127.0.0.1 -p {port} -u echo -s GET', both(2), 3],
      ["web: -I 127.0.0.1 -p {port} -u '/echo?a b' -s GET", both(2), 3],
    ],
  },
  {
    why: 'Our check ignores upper and lower case in headers, as HTTP does. So a proxy that changes their case causes no false alarm.',
    cases: [
      ['web: -I 127.0.0.1 -p {port} -d TEXT/HTML', both(2), 0],
      ["web: -I 127.0.0.1 -p {port} -d 'Content-Type: text/html'", both(2), 0],
    ],
  },
  {
    why: 'Our check resolves a relative redirect according to RFC 3986, so it gets the page that browsers get. check_http appends it to the path.',
    cases: [
      ["web: -I 127.0.0.1 -p {port} -u /redirect/relative -f follow -r 'one.two'", { check_http: 2 }, 0],
      ['web: -I 127.0.0.1 -p {port} -u /redirect/relative -f stickyport -s three', { check_http: 2 }, 0],
    ],
  },
  {
    why: 'The size of a page is that of its body, so -m notices an empty page, and a longer cookie changes nothing. The other plugins include the headers.',
    cases: [
      ['web: -I 127.0.0.1 -p {port} -m 10:100', both(1), 0],
      ['web: -I 127.0.0.1 -p {port} -u /empty -m 1', both(0), 1],
    ],
  },
  {
    why: 'Our check decompresses a page before it searches it, so it finds the text that users see.',
    cases: [['web: -I 127.0.0.1 -p {port} -u /gzip -s Welcome', both(2), 0]],
  },
  {
    why: 'Endless redirects are CRITICAL: users get no page.',
    cases: [
      ['web: -I 127.0.0.1 -p {port} -u /redirect/loop -f stickyport', { check_curl: 1 }, 2],
      ['web: -I 127.0.0.1 -p {port} -u /redirect/chain/3 -f stickyport --max-redirs 2', both(1), 2],
    ],
  },
  {
    why: 'An invalid redirect is CRITICAL: users get no page.',
    cases: [
      ['web: -I 127.0.0.1 -p {port} -u /redirect/no-location -f follow', { check_http: 3 }, 2],
      ['web: -I 127.0.0.1 -p {port} -u /redirect/no-url -f follow', { check_curl: 3, check_http: 1 }, 2],
      ['web: -I 127.0.0.1 -p {port} -u /redirect/file -f follow', { check_http: 1 }, 2],
    ],
  },
  {
    why: 'An incomplete answer, or one that is not valid HTTP, is CRITICAL: nobody knows what is missing.',
    cases: [
      ['web: -I 127.0.0.1 -p {port} -u /broken/close-in-headers', both(0), 2],
      ['web: -I 127.0.0.1 -p {port} -u /broken/close-in-body', { check_http: 3 }, 2],
      ['web: -I 127.0.0.1 -p {port} -u /broken/length-too-long', { check_http: 0 }, 2],
      ['web: -I 127.0.0.1 -p {port} -u /broken/reset-in-body', { check_http: 0 }, 2],
      ['web: -I 127.0.0.1 -p {port} -u /broken/length-negative', { check_http: 0 }, 2],
      ['web: -I 127.0.0.1 -p {port} -u /broken/chunk-size', { check_http: 3 }, 2],
      ['web: -I 127.0.0.1 -p {port} -u /broken/header-nul', { check_http: 0 }, 2],
    ],
  },
  {
    why: 'Headers above [the limits of our check](limits.md#sizes-of-inputs) are UNKNOWN. It does not read them, so that a server cannot use up the memory of the monitoring host.',
    cases: [['web: -I 127.0.0.1 -p {port} -u /broken/many-headers', both(0), 3]],
  },
  {
    why: 'Our check demands the version of TLS that the call names. check_http lacks TLS 1.3, and treats 1.3+ as any version.',
    cases: [
      ['https: -I 127.0.0.1 -p {port} -S1.3', { check_http: 2 }, 0],
      ['https, TLS 1.2: -I 127.0.0.1 -p {port} -S1.3+', { check_http: 0 }, 2],
    ],
  },
  {
    why: 'SSL 2 and 3 are no longer supported: the call is wrong, not the server.',
    cases: [
      ['https: -I 127.0.0.1 -p {port} -S2', both(2), 3],
      ['https: -I 127.0.0.1 -p {port} -S3', both(2), 3],
    ],
  },
  {
    why: '-C 5 demands five days, so a certificate with five and a half is OK. The other plugins warn a day before the call says.',
    cases: [['https, expires in 5 days: -I 127.0.0.1 -p {port} -C 5', both(1), 0]],
  },
  {
    why: 'Our check verifies certificates unless --no-verify is given, because clients reject such a server. The other plugins accept any certificate, and stay OK.',
    cases: [
      ['https, expired: -I 127.0.0.1 -p {port} -S', both(0), 2],
      ['https, not yet valid: -I 127.0.0.1 -p {port} -C 30', both(0), 2],
      ['https, not yet valid: -I 127.0.0.1 -p {port} -S', both(0), 2],
      ['https, other name: -I 127.0.0.1 -p {port} -C 30', both(0), 2],
      ['https, other name: -I 127.0.0.1 -p {port} -S', both(0), 2],
      ['https, self-signed: -I 127.0.0.1 -p {port} -S', both(0), 2],
      ['https, self-signed: -I 127.0.0.1 -p {port} -C 30', both(0), 2],
    ],
  },
  {
    why: 'Our check rejects an empty value where it needs one. The other plugins use 0 or blame the server.',
    cases: [
      ["nobody: -I ''", both(2), 3],
      ["nobody: -H ''", both(2), 3],
      ["web: -I 127.0.0.1 -p {port} -C ''", both(2), 3],
      ["web: -I 127.0.0.1 -p {port} -e ''", both(2), 3],
      ["web: -I 127.0.0.1 -p {port} -j ''", both(2), 3],
      ["web: -I 127.0.0.1 -p ''", both(2), 3],
      ["web: -I 127.0.0.1 -p {port} -A ''", both(0), 3],
    ],
  },
  {
    why: 'An empty path counts as /, as in check_curl, so an unset macro causes no false alarm. check_http sends an invalid request.',
    cases: [["web: -I 127.0.0.1 -p {port} -u ''", { check_http: 2 }, 0]],
  },
  {
    why: 'With -C, our check also judges the page and the time if an option asks for that. The other plugins ignore this option, and stay OK for a broken page.',
    cases: [
      ['https: -I 127.0.0.1 -p {port} -C 30 -u /status/500', both(0), 2],
      ['https: -I 127.0.0.1 -p {port} -C 30 -s absent', both(0), 2],
      ['https: -I 127.0.0.1 -p {port} -C 30 -w 0.000001', both(0), 1],
    ],
  },
  {
    why: 'With both -r and -R, or with several -s or -d, the page must match all. The other plugins use only the last one, and stay OK if another text is missing.',
    cases: [
      ['web: -I 127.0.0.1 -p {port} -r absent -R welcome', both(0), 2],
      ['web: -I 127.0.0.1 -p {port} -s absent -s Welcome', both(0), 2],
    ],
  },
  {
    why: 'Our check rejects a second host, port, page, body or status, because it would look as if both were checked. For limits and settings, the last value counts.',
    cases: [
      ['web: -I 127.0.0.1 -p {port} -u /status/500 -u /', both(0), 3],
      ['web: -I 127.0.0.1 -p {port} -P a=1 -P b=2 -u /echo -s a=1', both(0), 3],
    ],
  },
  {
    why: 'Our check always has a time limit, so that it can report what took too long. For the other plugins, 0 means none.',
    cases: [['web: -I 127.0.0.1 -p {port} -t 0', both(0), 3]],
  },
  {
    why: 'Our check rejects an invalid value. The other plugins use 0 or the beginning of the value.',
    cases: [
      ['web: -I 127.0.0.1 -p {port} -w foo', both(1), 3],
      ['web: -I 127.0.0.1 -p {port} -w 5%', both(0), 3],
      ['web: -I 127.0.0.1 -p {port} -c foo', both(2), 3],
      ['web: -I 127.0.0.1 -p {port} -m foo', both(0), 3],
      ['web: -I 127.0.0.1 -p {port} -M foo', both(1), 3],
      ['web: -I 127.0.0.1 -p {port} -m 100:10', both(1), 3],
      ['web: -I 127.0.0.1 -p 65537', { check_http: 2 }, 3],
      ['web: -I 127.0.0.1 -p 0', both(2), 3],
    ],
  },
  {
    why: 'Our check rejects a -w that is looser than -c, because the warning would never appear.',
    cases: [['web: -I 127.0.0.1 -p {port} -w 5 -c 1', both(0), 3]],
  },
  {
    why: 'Our check rejects credentials and headers without a colon. The other plugins send something else, or nothing.',
    cases: [
      ['web: -I 127.0.0.1 -p {port} -a nocolon -u /basic', both(1), 3],
      ['web: -I 127.0.0.1 -p {port} -k nocolon', { check_curl: 0, check_http: 2 }, 3],
    ],
  },
  {
    why: 'Our check rejects -4 and -6 together. The other plugins use the last one.',
    cases: [['web: -I 127.0.0.1 -p {port} -4 -6', both(2), 3]],
  },
  {
    why: 'Our check takes a plain word as -H, and rejects a second host: it would look as if both were checked. Use -I ADDRESS -H NAME.',
    cases: [
      ['web: 127.0.0.1 vip.example.com -p {port}', both(0), 3],
      ['web: -H vip.example.com 127.0.0.1 -p {port}', both(0), 3],
    ],
  },
  {
    why: 'Our check has more options, so it rejects some abbreviations as ambiguous. Use the whole name.',
    cases: [['web: -I 127.0.0.1 -p {port} --st Welcome', both(0), 3]],
  },
  {
    why: 'Our check keeps -t, so it reports before the monitoring system kills it. Only without -t does a -c of 10 s or more extend the timeout, up to 50 s. The other plugins override -t.',
    cases: [['web: -I 127.0.0.1 -p {port} -u /slow-first-byte/1500 -t 1 -c 20', both(0), 2]],
  },
  {
    why: 'Our check sends a method in upper case, so a typing mistake causes no false alarm. The other plugins send it unchanged, and blame the server.',
    cases: [['web: -I 127.0.0.1 -p {port} -j get', both(2), 0]],
  },
  {
    why: 'Our check opens no tunnel through a proxy with -j CONNECT. To test a proxy, use -u http://HOST/ or --tcp.',
    cases: [
      ['refusing: -I 127.0.0.1 -p {port} -H vip.example.com -S -j CONNECT', { check_http: 2 }, 3],
      ['refusing: -I 127.0.0.1 -p {port} -H vip.example.com -S -j CONNECT:HEAD', { check_http: 2 }, 3],
    ],
  },
  {
    why: 'Our check sends HTTP/1.1 with a Host header, because clients do, and some proxies reject HTTP/1.0. Without -H, check_http sends HTTP/1.0. For that, use --http-version 1.0.',
    cases: [['web: -I 127.0.0.1 -p {port} -u /echo -s 1.0', { check_http: 0 }, 2]],
  },
  {
    why: 'Our check rejects the headers that control the connection: Connection (except close), Content-Length, Expect, Keep-Alive, Transfer-Encoding and Upgrade.',
    cases: [["web: -I 127.0.0.1 -p {port} -k 'Connection: keep-alive' -N", both(0), 3]],
  },
  {
    why: 'In our check, -m 0:0 demands an empty page, as it says. The other plugins ignore it, and stay OK for any page.',
    cases: [['web: -I 127.0.0.1 -p {port} -m 0:0', both(0), 1]],
  },
  {
    why: 'Our check keeps no cookies. Send one with -k.',
    cases: [['web: -I 127.0.0.1 -p {port} --cookie-jar=/dev/null', { check_curl: 0 }, 3]],
  },
  {
    why: '304 Not Modified is a correct answer and no redirect, so -f raises no false alarm for it.',
    cases: [['web: -I 127.0.0.1 -p {port} -f critical -u /status/304', both(2), 0]],
  },
  {
    why: 'With -f follow, our check follows each redirect that -e does not expect, so both options have their effect. With -e, check_http follows none.',
    cases: [['web: -I 127.0.0.1 -p {port} -u /redirect/ok -f follow -e 200', { check_http: 2 }, 0]],
  },
  {
    why: 'After a 301, 302 or 303, our check sends GET, so it gets the page that browsers get. check_http repeats the method and the body.',
    cases: [
      ['web: -I 127.0.0.1 -p {port} -u /redirect/status/302 -f follow -P a=1 -s POST', { check_http: 0 }, 2],
    ],
  },
  {
    why: '-J implies TLS on ports that end in 443, and without a port unless -f follows redirects. So one command or site file can give a certificate to all services, and the plain ones keep working. Elsewhere add -S: without it, our check rejects a call with credentials.',
    cases: [
      ['web: -I 127.0.0.1 -p {port} -J {client.crt} -K {client.key}', { check_http: 2 }, 0],
      ['https, client certificate: -I 127.0.0.1 -p {port} -J {client.crt} -K {client.key}', both(0), 2],
    ],
  },
  {
    why: 'Our check rejects -K without -J, and a TLS version that is not attached to -S. check_http ignores the key or the version.',
    cases: [
      ['https: -I 127.0.0.1 -p {port} -K {client.key}', { check_http: 0 }, 3],
      ['https: -I 127.0.0.1 -p {port} -S 1.2', { check_http: 0 }, 3],
    ],
  },
  {
    why: 'Our check asks the port that -H names. In check_http, a later -S, -C, -J or -K replaces it with 443, which is another service.',
    cases: [['https: -H 127.0.0.1:{port} -S', { check_http: 2 }, 0]],
  },
  {
    why: 'Our check rejects -C 14,30, because the days for WARNING come first. The other plugins accept it, but stay OK until 14 days are left. Use -C 30,14.',
    cases: [
      ['https: -I 127.0.0.1 -p {port} -C 14,30', both(0), 3],
      ['https, expires in 5 days: -I 127.0.0.1 -p {port} -C 14,30', both(2), 3],
    ],
  },
]
