import assert from 'node:assert/strict'

/** One run of a check as root in the guest. After a change here, run `npm run oracle -- qemu --record`. */
export interface Situation {
  readonly on: 'd1' | 'd2' | 'r1' | 'n1'
  readonly call: string
  /** The rules that it reports. Without them, the result must be plainly OK. */
  readonly rules?: readonly string[]
  /** Parts of its output. */
  readonly shows?: readonly string[]
}

const patient = '-t 100'
const director = (on: 'd1' | 'd2') => ({ on, call: `check_lvs_director ${patient}` })
const realServer = (on: 'r1' | 'n1', options: string) => ({
  on,
  call: `check_lvs_realserver ${options} -w 99 -c 99 ${patient}`,
})

const answers = 'drops answers of 198.51.100.31 to clients of 192.0.2.12:80'
/** firewalld loads the two rules for the firewall mark in any order, so its port is 80 or 443. */
const fins = 'drops each FIN from clients of 192.0.2.10:80, 192.0.2.11:'
const tracking = 'sysctl -w net.ipv4.vs.conntrack=1'
const marked = '-d 192.0.2.11 -p tcp -m multiport --dports 80,443'

export const situations = {
  'firewalld with NAT': { ...director('d1'), rules: ['firewall-refuses'], shows: [answers, tracking] },
  'firewalld with DR and TUN': {
    ...director('d1'),
    rules: ['firewall-drops-fin'],
    shows: [fins, `${marked} -j CT --notrack`],
  },
  'firewalld with all methods': {
    ...director('d1'),
    rules: ['firewall-refuses', 'firewall-drops-fin'],
    shows: [answers, fins, tracking],
  },
  'firewalld once DR and TUN are exempt': {
    ...director('d1'),
    rules: ['firewall-refuses'],
    shows: [answers, 'Turn on connection tracking for NAT: sysctl'],
  },
  'ufw with all methods': {
    ...director('d2'),
    rules: ['firewall', 'firewall-drops-fin'],
    shows: [answers, fins, 'ufw route allow proto tcp from 198.51.100.31 port 80', 'Accept these packets'],
  },
  'ufw once it allows the answers': {
    ...director('d2'),
    rules: ['firewall-drops-fin'],
    shows: ['drops each FIN from clients of 192.0.2.12:80'],
  },
  'a healthy MASTER with firewalld': { ...director('d1'), shows: ['MASTER'] },
  'a healthy standby with ufw': { ...director('d2'), shows: ['BACKUP'] },
  'a table as configured': { on: 'd1', call: `check_ipvs_drift ${patient}` },
  'a healthy real server with firewalld': realServer('r1', '--vip 192.0.2.10 --vip 192.0.2.11 -p 80'),
  'a healthy real server behind NAT, with ufw': realServer('n1', '--method NAT -p 80 --gateway 198.51.100.1'),
} as const satisfies Readonly<Record<string, Situation>>

export type Title = keyof typeof situations

/** Throws an error unless the output of the check is what the situation expects. */
export function assertResult({ rules = [], shows = [] }: Situation, output: string): void {
  const reported = [...output.matchAll(/more: lvs-checks explain (\S+)/g)].map(([, rule]) => rule)
  assert.deepEqual(reported, rules, output)
  for (const part of shows) assert.ok(output.includes(part), `expected "${part}" in:\n${output}`)
  assert.match(output, rules.length === 0 ? /^[A-Z ]+ OK - / : /^[A-Z ]+ (?:WARNING|CRITICAL) - /)
  assert.doesNotMatch(output, /not (?:checked|tested)/)
}
