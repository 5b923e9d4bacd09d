/** The other spellings of each option, what options imply, and calls like those in the tests of the other plugins. */

import { type Case, call, httpAt, httpCall, tcpAt, tcpCall } from './case.ts'

const onlyHttp = (cases: readonly Case[]): Case[] => cases.map(each => ({ ...each, peers: ['check_http'] }))
const clientKey = '-J {client.crt} -K {client.key}'

const http: readonly Case[] = [
  ...httpCall(
    'web',
    '127.0.0.1 -p {port} -wt 300 -ct 600',
    '127.0.0.1 -p {port} -wt 0.000001 -to 5',
    '127.0.0.1 -p {port} -ct 0.000001 -nohtml',
    '-hn 127.0.0.1 -p {port}',
    '--IP-address=127.0.0.1 -p {port} --use-ipv4 --verbose --link --nohtml',
    '127.0.0.1 vip.example.com -p {port}',
    '-H vip.example.com 127.0.0.1 -p {port}',
    '-I 127.0.0.1 vip.example.com -p {port} -u /echo -s vip.example.com',
    '-H 127.0.0.1:80 -p {port} -u /echo -s 127.0.0.1"',
    '-H 127.0.0.1 -p {port} -u /echo -s 127.0.0.1:{port}',
  ),
  ...httpCall('web on ::1', '-I ::1 -p {port} --use-ipv6'),
  ...httpAt(
    'web',
    '--url=/status/404',
    '--url=/status/404 --expect=404',
    '--string=absent',
    '--header-string=absent',
    '--regex=welcome',
    '--ereg=Welcome',
    '--ereg=welcome',
    '--eregi=welcome',
    '--linespan -r html.+$',
    '--post=a=1 --content-type=text/x-a -u /echo -r text/x-a.*a=1',
    '--method=PUT -u /echo -s PUT',
    '--useragent=probe/1.0 -u /echo -s probe/1.0',
    '--header=X-Node:rs1 -u /echo -s X-Node',
    '--authorization=monitor:s3cret -u /basic',
    '--no-body --show-body --extended-perfdata',
    '--pagesize=100000',
    '--max-age=60s -u /age/7200',
    '--onredirect=unknown -u /redirect/ok',
    '-f unknown',
    '-f critical -u /status/304',
    '-f stickyport --max-redirs=0',
    '-M 9000s -u /age/7200',
    '-m 10:0',
    '-m 0:0',
    '-j get',
    '-P a=1 -P b=2 -u /echo -s a=1',
    '-s absent -s Welcome',
    "-k 'Connection: keep-alive' -N",
    "-A ''",
    '--st Welcome',
    '-u /slow-first-byte/10500 -c 20',
    '-u /slow-first-byte/1500 -t 1 -c 20',
  ),
  ...onlyHttp([
    ...httpAt(
      'web',
      '--proxy-authorization=monitor:s3cret -u /echo -s Proxy-Authorization',
      '-u /echo -s 1.0',
      '-u /redirect/ok -f follow -e 200',
      '-u /redirect/status/302 -f follow -P a=1 -s POST',
      clientKey,
    ),
    ...httpAt('refusing', '-H vip.example.com -S -j CONNECT', '-H vip.example.com -S -j CONNECT:HEAD'),
    ...httpAt('https', '-K {client.key}', '-S 1.2', '-S1.0'),
    ...httpCall('https', '-H 127.0.0.1:{port} -S', '-S -H 127.0.0.1:{port}'),
  ]),
  ...httpCall('https', '--ssl 127.0.0.1 -p {port}', '-C 1 127.0.0.1 -p {port}'),
  ...httpAt('https', '--certificate=3000,1', '-C 0', '-C 14,30'),
  ...httpAt('https, expires in 5 days', '-C 14,30'),
  ...httpAt(
    'https, client certificate',
    clientKey,
    '-S --client-cert={client.crt} --private-key={client.key}',
  ),
  ...httpAt('https on port 28443, client certificate', clientKey),
  ...call(['check_curl'], 'web', ['-I 127.0.0.1 -p {port} --cookie-jar=/dev/null']),
  ...call(['check_curl'], 'web', ['-I 127.0.0.1 -p {port} --proxy-authorization=monitor:s3cret']),
]

const tcp: readonly Case[] = [
  ...tcpCall(
    'mail',
    '127.0.0.1 -p {port} -wt 300 -ct 600 -to 5',
    '127.0.0.1 -p {port} -wt 0.000001',
    '127.0.0.1 -p {port} -ct 0.000001',
    '-p {port} -w 0 -c 0 127.0.0.1',
  ),
  ...tcpCall('mail on ::1', '--use-ipv6 -p {port} ::1'),
  ...tcpCall('nobody', '--help', '--version', '-H /nosuch.socket'),
  ...tcpAt('refusing', '-r okay', '-r warning', '-r critical'),
  ...tcpAt(
    'mail',
    '-e 554 -M warning',
    '-e 554 -M critical',
    '-e 554 -M ok -w 0.000001',
    '--all -e 220 -e absent --jail --verbose --use-ipv4',
    '--escape --send=NOOP\\r\\n --delay=1 --maxbytes=999 -e 250 --quit=QUIT',
    '-C 554 -W 450',
    '--critical-codes=554 --warning-codes=450',
    '--protocol=tcp',
  ),
  ...tcpAt('echo', "-s 'a\\tb' -E -e 'a\\tb'"),
  ...tcpAt('mail, TLS', '--certificate=3000', '-D 14,30', '-Se 220'),
  ...tcpAt('mail, TLS, expires in 5 days', '-D 30 -e 554 -M crit'),
]

const good = '-w 100,20% -c 500,60%'

const ping: readonly Case[] = call(['check_ping'], 'nobody', [
  ...['--nohtml', '-nohtml', '-n', '--link', '-to 5', '--timeout=5', '--use-ipv4', '-v', '--verbose'].map(
    words => `-H 127.0.0.1 ${good} ${words} -p 1`,
  ),
  `-H ::1 ${good} -p 1 --use-ipv6 -n`,
  '--help',
  '--version',
  '127.0.0.1 100 100 1000 1000 -p 1',
  '127.0.0.1 20 60 0.0001 1000 1',
  '127.0.0.1 -p 1 -t 15 20 60 0.0001 0.0002',
  '127.0.0.1 0 0 0 0 -p 1',
  '127.0.0.1 20 60 -w 100 -c 500 -p 1',
  '-H 127.0.0.1 -w 0.0001:20% -c 500:60% -p 1',
  '-H 127.0.0.1 -w 0,0% -c 500,60% -p 1',
  '-H 127.0.0.1 -w 100 -w 20% -c 500 -c 60% -p 1',
  '-H 127.0.0.1 -w 0.0001,20% -w 30% -c 500,60% -p 1',
  '-H 127.0.0.1 -w 100,20% -c 15000,60% -p 1',
  '-H 127.0.0.1,127.0.0.2 -w 0.0001,20% -c 0.0002,60% -p 1',
])

export const spellingCases: readonly Case[] = [...http, ...tcp, ...ping]
