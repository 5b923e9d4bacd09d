/** Random rules files with every option and spelling of ipvsadm 1.31, and with the mistakes that people make. */

import { makeRandom, type Random } from '../predictions/random.ts'

/** An option by its spellings, and its value. */
type Option = readonly [spellings: string, value?: string]

/** The host names that the guest knows. It does not know `unknown.invalid`. */
export const hosts: Readonly<Record<string, string>> = {
  shop: '192.0.2.10',
  web1: '192.0.2.21',
  'web2.example.com': '192.0.2.22',
  'net-mask': '255.255.255.0',
}

export const services: string = `# ports
http\t80/tcp\twww # WorldWideWeb
https 443/tcp
https 443/udp
domain 53/tcp
domain 53/udp
sip 5060/udp
amqp 5672/sctp
3com-tsmux 106/tcp
`

const [tcp, udp, sctp, mark] = [
  '-t --tcp-service',
  '-u --udp-service',
  '--sctp-service',
  '-f --fwmark-service',
]
const ipv6: Option = ['-6 --ipv6']

interface Target {
  readonly family: 4 | 6
  /** Several ways to write the same virtual server. */
  readonly forms: readonly (readonly Option[])[]
}

const write = (option: string, ...values: string[]): Option[][] => values.map(value => [[option, value]])
const targets: readonly Target[] = [
  {
    family: 4,
    forms: write(tcp, '192.0.2.10:80', '192.0.2.10:http', 'shop:www', '192.0.522:080', '0xc0.0.2.012:+80'),
  },
  { family: 4, forms: write(tcp, '192.0.2.10:443', 'shop:https', '3221225994:443') },
  { family: 4, forms: write(tcp, '192.0.2.10:3com-tsmux', '192.0.2.10:106') },
  { family: 4, forms: write(udp, '192.0.2.10:53', '192.0.2.10:domain') },
  { family: 4, forms: write(sctp, '192.0.2.10:5672', '192.0.2.10:amqp') },
  { family: 4, forms: write(tcp, '192.0.2.11:0', '192.0.2.11', '[192.0.2.11]:80') },
  { family: 6, forms: write(tcp, '[2001:db8::10]:80', '[2001:DB8:0::0010]:http') },
  { family: 6, forms: write(udp, '[2001:db8::10]:5060', '[2001:db8::10]:sip') },
  { family: 4, forms: write(mark, '1', '+1', '01') },
  { family: 4, forms: write(mark, '4294967295') },
  { family: 6, forms: [[[mark, '1'], ipv6]] },
]
const servers = {
  4: ['192.0.2.21', 'web1', '192.0.2.22', 'web2.example.com', '192.0.2.023', '127.0.0.1', '10.1'],
  6: ['[2001:db8::21]:80', '[2001:db8::21]:8080', '2001:db8::21', '2001:db8::22', '2001:db8::22:80'],
} as const
const schedulers: string[] = 'rr wrr lc wlc lblc lblcr dh sh sh mh mh sed nq fo ovf none'.split(' ')

const listing: readonly Option[] = [
  ...['-n --numeric', '-c --connection', '-X --exact', '--timeout', '--daemon', '--stats', '--rate'],
  ...['--thresholds', '--persistent-conn', '--nosort', '--sort', '--tun-info'],
].map(each => [each])
const ofDaemon: readonly Option[] = [
  ['--syncid', '7'],
  ['--mcast-interface', 'absent0'],
  ['--mcast-group', '239.0.0.81'],
  ['--mcast-group', 'ff02::81'],
  ['--mcast-port', '8848'],
  ['--mcast-ttl', '2'],
  ['--sync-maxlen', '1400'],
]
const misplaced: readonly Option[] = [
  ...listing,
  ...ofDaemon,
  ...['-o --ops', '-g', '-m', '-i', '-6', '-p', '--tun-csum', '--tun-nocsum', '--tun-remcsum'].map(
    (each): Option => [each],
  ),
  ...['-A', '-a', '-C', '-h --help', '-v --version', '-R --restore', '--set'].map((each): Option => [each]),
  ['-s', 'rr'],
  ['-w', '1'],
  ['-y', '5'],
  ['-M', '64'],
  ['-b', 'sh-port'],
  ['-r', '192.0.2.29'],
  ['--tun-type', 'gue'],
  ['--tun-port', '6080'],
  [mark, '2'],
]
const wrongValues: string[] = [
  ...'0 -1 -0 65535 65536 2678401 2147483648 4294967296 1.5 0x10 1h 24 129 64bit , = "1" $VIP $VIP:80'.split(
    ' ',
  ),
  ...'RR round-robin ftp vxlan sh-port mh-port flag-4 flag-1,,flag-2 MASTER 255.0.255.0'.split(' '),
  ...'192.0.2.256:80 192.0.2.21: :80 192.0.2.21:65536 192.0.2.21:htp 192.0.2.21:sip 192.0.2.21:80:80'.split(
    ' ',
  ),
  ...'192.0.2.08:80 192.0.2.21/24 192.0.2.21. 192.0.2.21:-1 unknown.invalid:80 [shop]:http'.split(' '),
  ...'224.0.0.1:80 0.0.0.0:80 255.255.255.255 [ff02::1]:80 [::]:80 [::ffff:192.0.2.1]:80 [fe80::99]:80'.split(
    ' ',
  ),
  ...'[2001:db8::21] [2001:db8::21]80 [2001:db8::21 [2001:db8::21]: [fe80::1%lo]:80 2001:db8::21 192.0.2.21'.split(
    ' ',
  ),
  '',
]
const wrongWords: string[] =
  '--schedular --sched -z -W -weight --ops=1 -g= -g=m -gm ops pe - -- \\ ; ipvsadm # #web'.split(' ')
const otherLines: string[] = [
  '',
  '  ',
  '\t',
  '# comment',
  '#',
  '#-A -t 192.0.2.99:80',
  '# 负载均衡：web',
  'ipvsadm',
  '\r',
]
const wrongLines: string[] = [
  ...[
    '  # web servers',
    '\t#-A -f 9',
    ' # -C',
    ' # -A --old',
    '; comment',
    '! comment',
    'VIP=192.0.2.10',
    'exit 0',
  ],
  ...['-h', '--version', '-R', '-n', '--', '--set 1 2', '--set 1 2 3 4', '\u00a0', 'modprobe -a ip_vs'],
]
const textMistakes: readonly ((line: string) => string)[] = [
  line => `/sbin/ipvsadm ${line}`,
  line => `sudo ipvsadm ${line}`,
  line => `${line} # web`,
  line => `\ufeff${line}`,
  line => line.replace(' ', '\u00a0'),
  line => line.replace(/(.*) /, '$1\u3000'),
  line => line.replace(/(.*)-/, '$1\u2013'),
  line => line.replace(':', '\uff1a'),
  line => line.toUpperCase(),
  line => `${line}\r${line}`,
]

/** Each number at the limits of its range, and each wrong address in each place. Random files rarely hit these. */
export function makeBoundaryFiles(): string[] {
  const server = '-a -f 1 -r 192.0.2.21'
  const daemon = '--start-daemon master --mcast-interface absent0'
  const limits: readonly (readonly [start: string, max: number])[] = [
    ['-A -f', 2 ** 32 - 1],
    ['-A -f 2 -p', 2_678_400],
    ['-A -f 2 -6 -p -M', 128],
    ['--set 0 0', 2_678_400],
    [`${server} -w`, 2 ** 31 - 1],
    [`${server} -x`, 2 ** 31 - 1],
    [`${server} -x 2147483647 -y`, 2 ** 31 - 1],
    [`${server} -i --tun-type gue --tun-port`, 65_535],
    [`${daemon} --syncid`, 255],
    [`${daemon} --mcast-port`, 65_535],
    [`${daemon} --mcast-ttl`, 255],
    [`${daemon} --sync-maxlen`, 65_507],
  ]
  const addresses: string[] = wrongValues.filter(value => /[.:]/.test(value))
  const lines: string[] = [
    ...limits.flatMap(([start, max]) => [0, 1, max, max + 1].map(number => `${start} ${number}`)),
    ...['-A -p -t', '-a -f 1 -i -r', '-A -f 2 -p -M'].flatMap(start =>
      addresses.map(each => `${start} ${each}`),
    ),
  ]
  return lines.map(line => `-A -f 1\n${line}\n-A -f 3\n`)
}

export function makeFiles(seed: number, count: number): string[] {
  const random: Random = makeRandom(seed)
  return Array.from({ length: count }, () => makeFile(random))
}

function makeFile(random: Random): string {
  const chosen: Target[] = random.shuffle(targets).slice(0, 1 + random.below(3))
  const rules: Option[][] = chosen.flatMap(target => [
    makeService('-A --add-service', target, random),
    ...Array.from({ length: 1 + random.below(3) }, () => makeServer('-a --add-server', target, random)),
  ])
  for (let left = random.below(4); left > 0; left--)
    rules.splice(1 + random.below(rules.length), 0, makeOther(random.pick(chosen), random))
  const mistakeRate: number = random.pick([0, 1, 1, 2]) / rules.length
  const prefix: string = random.pick(['', '', '', 'ipvsadm ', '  ', '\tipvsadm\t'])
  const lines: string[] = rules.flatMap(rule => [
    ...(random.chance(0.1) ? [random.pick(otherLines)] : []),
    prefix + (random.chance(mistakeRate) ? spoil(rule, random) : formatRule(rule, random)),
  ])
  const end: string = random.chance(0.1) ? '\r\n' : '\n'
  return lines.join(end) + (random.chance(0.1) ? '' : end)
}

function makeService(command: string, { family, forms }: Target, random: Random): Option[] {
  const form: readonly Option[] = random.pick(forms)
  const scheduler: string = random.pick(schedulers)
  const flags: string[] = ['flag-1', 'flag-2', 'flag-3']
  if (/^[sm]h$/.test(scheduler)) flags.push(`${scheduler}-port`, `${scheduler}-fallback`)
  const isPersistent: boolean = random.chance(form[0]?.[1]?.includes('192.0.2.11') ? 0.9 : 0.4)
  const masks: string[] =
    family === 6 ? ['64', '128', '1'] : ['255.255.255.0', '255.255.0.0', '0.0.0.0', 'net-mask']
  const maybe = (chance: number, ...options: Option[]): Option[] => (random.chance(chance) ? options : [])
  const settings: Option[] = [
    ...maybe(0.9, ['-s --scheduler', scheduler]),
    ...maybe(0.2, [
      '-b --sched-flags',
      random
        .shuffle(flags)
        .slice(0, 1 + random.below(2))
        .join(),
    ]),
    ...maybe(isPersistent ? 1 : 0, ['-p --persistent', random.pick([undefined, '1', '300', '2678400'])]),
    ...maybe(isPersistent ? 0.5 : 0.05, ['-M --netmask', random.pick(masks)]),
    ...maybe(0.1, ['--pe', 'sip']),
    ...maybe(form[0]?.[0] === udp || form[0]?.[0] === mark ? 0.3 : 0, ['-o --ops']),
  ]
  return arrange(command, form, settings, random)
}

function makeServer(command: string, { family, forms }: Target, random: Random): Option[] {
  const method: string = random.pick(['', '-g --gatewaying', '-m --masquerading', '-i --ipip'])
  const isTunnel: boolean = method.startsWith('-i')
  const own: 4 | 6 = isTunnel && random.chance(0.2) ? random.pick([4, 6] as const) : family
  const port: string = own === 4 ? random.pick(['', ':80', ':80', ':8080', ':0']) : ''
  const server: Option = [
    '-r --real-server',
    random.pick(servers[own]) + (random.chance(0.03) && own === 4 ? ':https' : port),
  ]
  if (command.startsWith('-d')) return arrange(command, random.pick(forms), [server], random)
  const tunnels: Option[][] = [
    [],
    [['--tun-type', 'ipip']],
    [['--tun-type', 'gre']],
    [['--tun-type', 'gre'], [random.pick(['--tun-csum', '--tun-nocsum'])]],
    [
      ['--tun-type', 'gue'],
      ['--tun-port', '6080'],
    ],
    [
      ['--tun-type', 'gue'],
      ['--tun-port', '1'],
      [random.pick(['--tun-csum', '--tun-nocsum', '--tun-remcsum'])],
    ],
  ]
  const settings: Option[] = [server, ...(isTunnel ? random.pick(tunnels) : [])]
  if (method !== '') settings.push([method])
  if (random.chance(0.7)) settings.push(['-w --weight', random.pick(['0', '1', '2', '010', '65535'])])
  if (random.chance(0.2)) {
    settings.push(['-x --u-threshold', random.pick(['0', '100', '2147483647'])])
    if (random.chance(0.5)) settings.push(['-y --l-threshold', random.pick(['0', '100', '101'])])
  }
  return arrange(command, random.pick(forms), settings, random)
}

function makeOther(target: Target, random: Random): Option[] {
  const form: readonly Option[] = random.pick(target.forms)
  const some = (options: readonly Option[]): Option[] => random.shuffle(options).slice(0, random.below(4))
  const role: string = random.pick(['master', 'backup'])
  return random.pick<() => Option[]>([
    () => makeService('-A --add-service', target, random),
    () => makeService('-E --edit-service', target, random),
    () => makeServer('-e --edit-server', target, random),
    () => makeServer('-e --edit-server', target, random),
    () => makeServer('-d --delete-server', target, random),
    () => makeServer('-d --delete-server', target, random),
    () => [['-D --delete-service'], ...form],
    () => [['-C --clear']],
    () => [['-Z --zero'], ...random.pick([form, []])],
    () => [['-L -l --list'], ...random.pick([form, []]), ...some(listing)],
    () => [['-S --save'], ['-n --numeric']],
    () => [['--set'], ['900'], ['0'], ['300']],
    () => [['--start-daemon', role], ...some(ofDaemon)],
    () => [['--stop-daemon', role], ...some(ofDaemon.slice(0, 1))],
  ])()
}

/** The virtual server usually comes first. */
function arrange(
  command: string,
  form: readonly Option[],
  settings: readonly Option[],
  random: Random,
): Option[] {
  const options: Option[] = [...form, ...random.shuffle(settings)]
  return [[command], ...(random.chance(0.05) ? random.shuffle(options) : options)]
}

function spoil(rule: readonly Option[], random: Random): string {
  const at: number = random.below(rule.length)
  const insert = (option: Option): string => formatRule(rule.toSpliced(at + 1, 0, option), random)
  const [spellings = '', value] = rule[at] ?? []
  const withValue: Option | undefined = random.shuffle(rule).find(each => each[1] !== undefined)
  const replaceValue = (): string =>
    formatRule(
      rule.map(each => (each === withValue ? [each[0], random.pick(wrongValues)] : each)),
      random,
    )
  return random.pick<() => string>([
    replaceValue,
    replaceValue,
    replaceValue,
    () => insert(random.pick(misplaced)),
    () => insert(random.pick(misplaced)),
    () => insert([random.pick(wrongWords)]),
    () => insert([spellings, value]),
    () => formatRule(rule.toSpliced(at, 1), random),
    () => formatRule(rule.with(at, [spellings]), random),
    () => formatRule(random.shuffle(rule), random),
    () => random.pick(textMistakes)(formatRule(rule, random)),
    () => `${random.pick(wrongLines)}\n${formatRule(rule, random)}`,
  ])()
}

function formatRule(rule: readonly Option[], random: Random): string {
  let [line, canBundle] = ['', false]
  for (const [spellings, value] of rule) {
    const all: string[] = spellings.split(' ')
    const name: string = random.chance(0.6) ? (all[0] ?? '') : random.pick(all)
    const isShort: boolean = /^-\w$/.test(name)
    const gap: string = random.pick(isShort ? [' ', ' ', ' ', '', '='] : [' ', ' ', '='])
    line +=
      canBundle && isShort && random.chance(0.2)
        ? name.slice(1)
        : random.pick([' ', ' ', ' ', '  ', '\t']) + name
    if (value !== undefined) line += gap + value
    canBundle = isShort && value === undefined && name !== '-p'
  }
  return line.trimStart()
}
