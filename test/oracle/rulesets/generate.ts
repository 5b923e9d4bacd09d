import type { Random } from '../predictions/random.ts'

/** A text for a program that loads rules, and the family whose clients try it. */
export interface Sample {
  readonly family: 4 | 6
  readonly steps: readonly { readonly command: string; readonly text: string }[]
  /** The name of a usual set, which the check must understand. */
  readonly usual?: string
}

/** Rules name the friend, but never the stranger. */
export const addresses = {
  4: {
    vip: '192.0.2.10',
    other: '192.0.2.99',
    friend: '198.51.100.7',
    stranger: '203.0.113.9',
    all: '0.0.0.0/0',
    near: '192.0.2.0/28',
  },
  6: {
    vip: '2001:db8::10',
    other: '2001:db8::99',
    friend: '2001:db8:1::7',
    stranger: '2001:db8:2::9',
    all: '::/0',
    near: '2001:db8::/120',
  },
} as const

/** `tcp (dport|sport) 80` becomes one of two texts. `~` is a bar, and `<…>` are parentheses. */
function expand(pattern: string, family: 4 | 6, random: Random): string {
  const words: Readonly<Record<string, string>> = { ...addresses[family], ip: family === 4 ? 'ip' : 'ip6' }
  let text = pattern.replace(/\$([a-z]+)/g, (_, name) => words[name] ?? '')
  while (text.includes('('))
    text = text.replace(/\(([^()]*)\)/, (_, choices) => random.pick(choices.split('|')))
  return text.replaceAll('~', '|').replace(/<(\w[^<>]*)>/g, '($1)')
}

const nftMatches = [
  '(tcp|tcp|udp|th) dport (|||!= )(80|80|53|22|1-1023|{ 22, 80 }|{ 53, 443 }|@ports|@anything)',
  '(tcp|udp) (dport|dport|sport) (<|>|<=|>=) (53|80|1023)',
  '(tcp|udp) sport (|!= )(80|53|1024-65535)',
  '$ip daddr (|!= )($vip|$other|$near|{ $vip, $other })',
  '$ip saddr (|!= )($friend|$all|@friends)',
  '$ip daddr . (tcp|udp) dport (|!= ){ $vip . (80|53), $other . 22 }',
  'meta l4proto (|!= )(tcp|udp|{ tcp, udp }|5-10)',
  'meta l4proto . th dport (|!= ){ tcp . (80|22), udp . (53|123) }',
  '(iifname|oifname|iif|oif) (|!= )(eth0|lo)',
  '(iifname|oifname) (|!= )("eth*"|"docker*"|{ "lo", "eth0" })',
  'ct state (|||!= |! )(new|established|invalid|untracked)',
  'ct state (established,related|new,established|{ new, untracked }|!= { new, established }|!= new,established)',
  'ct (status dnat|status ! dnat|status confirmed|direction original|mark 0|count over 500)',
  'tcp flags (|== |!= |! )(syn|ack|psh|rst)',
  'tcp flags & <syn ~ ack> (==|!=) (syn|ack|0|{ syn, ack }|{ syn ~ ack, ack })',
  'tcp flags (syn|ack) / fin,syn,rst,ack',
  'meta mark (|!= |& 1 == |& 2 != )(0|1|2)',
  'meta (protocol (|!= )(arp|ip|ip6)|nfproto ipv(4|6)|pkttype (|!= )(host|broadcast))',
  'fib (daddr|daddr|saddr|daddr . iif) type (|!= )(local|unicast|broadcast)',
  'fib saddr (. iif |)oif (missing|exists)',
  'limit (rate (|over )1000/second burst 500 packets|name (under|above)|rate over 10 mbytes/second)',
  'meter mNUMBER { $ip saddr (limit rate (|over )1000/second burst 500 packets|ct count over 500) }',
  'meta length (<|>) (20|2000)',
  '(ether type (ip|ip6)|ip ttl (<|>) 5|ip6 hoplimit 64|$ip dscp (|!= )cs0|meta iiftype ether|@th,16,16 80|meta cpu < 9999)',
  '(ip frag-off & 0x1fff (==|!=) 0|rt type 0|tcp option maxseg size (1-500|501-9000)|icmp type echo-request|quota (|over )100 mbytes)',
]

const nftActions = [
  ...Array.from({ length: 5 }, () => '(|counter |log )(accept|accept|drop)'),
  '(reject|reject with tcp reset|reject with icmp port-unreachable|reject with icmpv6 no-route|return|counter)',
  '(jump|jump|goto) NEXT',
  '(jump|goto) NEXT',
  'meta mark set (1|2|mark or 1|mark and 2|mark xor 1|ct mark|tcp dport map { 80 : 1, 22 : 2 })(|| accept)',
  '(tcp|udp) dport vmap { 22 : accept, (80|53|443) : (accept|drop|jump NEXT)(|, * : drop|, * : accept) }',
  'ct state vmap { established : accept, invalid : drop(|, new : jump NEXT) }',
  '(notrack|jump { (drop|accept|tcp dport 80 drop); }|tcp dport set 81|ct mark set 1|$ip dscp set cs1)',
]

const iptablesMatches = [
  '-p (tcp|tcp|udp) (|||! )--dport (80|80|53|22|1:1023|1024:)',
  '-p (tcp|udp) (|! )--sport (80|53|1024:65535)',
  '-p (tcp|udp) -m multiport (|! )--(dports|dports|sports|ports) (22,80|53,443|1:100)',
  '(|! )-p (tcp|udp)',
  '-p tcp (|! )(--syn|--tcp-flags (SYN,ACK|ALL|PSH,ACK) (SYN|ACK|NONE))',
]

const iptablesModules = [
  '(|! )-d ($vip|$other|$near)',
  '(|! )-s $friend',
  '(|! )LINK (eth0|lo|eth+|docker0)',
  '-m (conntrack (|! )--ctstate|state (|! )--state) (NEW|RELATED,ESTABLISHED|NEW,ESTABLISHED|INVALID|UNTRACKED)',
  '-m conntrack (--ctstate DNAT|--ctdir ORIGINAL|--ctorigdstport 80)',
  '-m (mark|mark|connmark) (|! )--mark (0|1|2|1/1)',
  '-m addrtype (|! )--(dst|dst|src)-type (LOCAL|UNICAST|BROADCAST)(||| --limit-iface-in)',
  '-m iprange (|! )--dst-range $vip-$other',
  '-m (limit --limit 1000/s --limit-burst 500|connlimit --connlimit-(above|upto) 500)',
  '-m hashlimit --hashlimit-(above|upto) 1000/s --hashlimit-burst 500 --hashlimit-name hNUMBER(| --hashlimit-mode srcip)',
  '-m recent --name rNUMBER --(set|rcheck|update --seconds 30 --hitcount 20)',
  '-m (length (|! )--length (0:20|0:2000)|pkttype --pkt-type (unicast|broadcast)|comment --comment "a -j DROP")',
  '-m (ttl --ttl-(eq 64|lt 5)|rt --rt-type 0|rpfilter(| --invert)|string --algo bm --string (hello|evil)|time --timestart 00:00|policy --dir in --pol (none|ipsec))',
]

const iptablesTargets = [
  ...Array.from({ length: 4 }, () => '-j (ACCEPT|ACCEPT|DROP)'),
  '-j (REJECT|RETURN|LOG)',
  '-(j|j|g) NEXT',
  '-j (MARK --(set|or|xor)-mark (1|2)|CONNMARK --(restore|save)-mark|CT --notrack|NFQUEUE --queue-bypass)',
]

const times = (count: number, make: () => string): string[] => Array.from({ length: count }, make)

export function makeSample(random: Random): Sample {
  const family = random.chance(0.75) ? 4 : 6
  const makers = random.pick([
    [makeNft],
    [makeNft],
    [makeNft],
    [makeIptables],
    [makeIptables],
    [makeNft, makeIptables],
  ])
  let number = 0
  const steps = makers.map(make => {
    const { command, text } = make(family, random)
    return { command, text: expand(text, family, random).replaceAll('NUMBER', () => `${number++}`) }
  })
  return { family, steps }
}

function makeNft(family: 4 | 6, random: Random): Sample['steps'][number] {
  const kind = random.pick(['inet', 'inet', 'inet', 'inet', 'inet', '$ip', '$ip', 'netdev'])
  const makeRules = (next: string) =>
    times(random.below(4) + 1, () => {
      const matches = times(random.pick([0, 1, 1, 1, 1, 2]), () =>
        random.pick([...nftMatches, ...nftMatches.slice(0, 1), ...nftMatches.slice(0, 1)]),
      )
      return [...matches, random.pick(nftActions).replaceAll('NEXT', next)].join(' ')
    }).join('\n')
  const hooks =
    kind === 'netdev' ? '(ingress|egress) device eth0' : '(input|input|input|prerouting|output|postrouting)'
  // The test has fixed neighbours, so it cannot show a loss of neighbour discovery.
  const start = `${family === 6 ? 'meta l4proto ipv6-icmp accept\n' : ''}${kind === 'netdev' ? '' : '(|ct state established,related accept)'}`
  const bases = times(
    random.pick([1, 1, 2]),
    () =>
      `chain baseNUMBER { type filter hook ${hooks} priority (-300|-150|0|0|10NUMBER); policy (accept|accept|drop)\n${start}\n${makeRules('one')}\n}`,
  )
  const text = `table ${kind} wall { ${random.chance(0.03) ? 'flags dormant' : ''}
set ports { type inet_service; flags interval; elements = { 53, 79-81 }; }
set anything { type inet_service; elements = { 22, * }; }
set friends { type ipv${family}_addr; elements = { $friend }; }
limit under { rate 1000/second burst 500 packets; }
limit above { rate over 1000/second burst 500 packets; }
chain three { }
chain two {\n${makeRules('three')}\n}\nchain one {\n${makeRules('two')}\n}\n${bases.join('\n')}\n}\n`
  return { command: 'nft -f -', text }
}

function makeIptables(family: 4 | 6, random: Random): Sample['steps'][number] {
  const places = [
    ['filter', 'INPUT'],
    ['filter', 'INPUT'],
    ['filter', 'OUTPUT'],
    ['mangle', 'PREROUTING'],
    ['raw', 'PREROUTING'],
  ] as const
  const tables = new Map(random.shuffle(places).slice(0, random.pick([1, 1, 2])))
  const texts = [...tables].map(([table, hook]) => {
    const makeRules = (chain: string, next: string) =>
      times(random.below(4) + 1, () =>
        [
          `-A ${chain}`,
          random.chance(0.6) ? random.pick(iptablesMatches) : '',
          random.chance(0.6) ? random.pick(iptablesModules) : '',
          random.pick(iptablesTargets),
        ]
          .join(' ')
          .replace('NEXT', next)
          .replace('LINK', hook === 'OUTPUT' ? '-o' : '-i'),
      ).join('\n')
    return `*${table}\n:${hook} (ACCEPT|ACCEPT|DROP)\n:one -\n:two -
${family === 6 ? `-A ${hook} -p ipv6-icmp -j ACCEPT` : ''}
(|-A ${hook} -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT)
${makeRules(hook, 'one')}\n${makeRules('one', 'two')}\nCOMMIT\n`
  })
  if (random.chance(0.1))
    texts.push('*nat\n-A PREROUTING -p tcp --dport (80|22) -j REDIRECT --to-ports (8080|8081)\nCOMMIT\n')
  return { command: family === 4 ? 'iptables-nft-restore' : 'ip6tables-nft-restore', text: texts.join('') }
}
