import type { Remedy, Step } from '../../../lib/core/remedy.ts'
import { checks } from '../../support/contract.ts'

/** A rule and its remedy. */
export interface ExplainedRule {
  readonly check: string
  readonly rule: string
  readonly remedy: Remedy | undefined
}

/** All rules of all checks, with their remedies. */
export const explainedRules: readonly ExplainedRule[] = (
  await Promise.all(
    checks.map(async check => {
      const remedies = await check.remedies()
      return Object.keys(check.rules).map(rule => ({ check: check.name, rule, remedy: remedies[rule] }))
    }),
  )
).flat()

/** The commands of these steps, without duplicates. */
export function commandsOf(steps: readonly Step[]): string[] {
  return [...new Set(steps.flatMap(({ run }) => run ?? []))]
}

/** The placeholders in commands, with an example for each. */
const examples: Readonly<Record<string, string>> = {
  ADDRESS: '192.0.2.2',
  BACKUP: 'backup.conf',
  CLIENT: '192.0.2.100',
  FILE: 'keepalived.conf',
  FOLDER: '/etc/keepalived',
  GATEWAY: '198.51.100.1',
  HOST: '192.0.2.2',
  ID: '1',
  IFACE: 'eth0',
  INSTANCE: 'VI_1',
  MAC: '00:00:5e:00:53:01',
  MSS: '1400',
  NAME: 'lvs1',
  NETWORK: '198.51.100.0/24',
  NUMBER: '262144',
  PID: '4711',
  PORT: '80',
  PREFIX: '24',
  RIP: '192.0.2.21',
  SCHEDULER: 'wrr',
  SERVICE: 'nginx',
  USER: 'nagios',
  VIP: '192.0.2.10',
  VRF: 'blue',
  WEIGHT: '1',
}

/** Splits a command into words as a shell does, and replaces placeholders by their examples. */
export function fillIn(command: string): string[] {
  const words = command.match(/(?:'[^']*'|"[^"]*"|[^\s'"])+/g) ?? []
  return words.map(word =>
    word
      .replace(/'([^']*)'|"([^"]*)"/g, (_, one?: string, two?: string) => one ?? two ?? '')
      .replace(/(?<![A-Za-z])[A-Z]{2,}(?![A-Za-z])/g, name => examples[name] ?? name),
  )
}

/** Words in capitals that are neither placeholders nor arguments of the program. */
export function unknownPlaceholders(command: string): string[] {
  const own =
    /^(STATE|INPUT|OUTPUT|PREROUTING|POSTROUTING|ACCEPT|MARK|REDIRECT|TCPMSS|SYN|RST|CT|CONT|TARGET|OPTIONS|SEQ|SOA|NAT|UTF)$/
  const found = command.match(/(?<![A-Za-z_])[A-Z]{2,}(?![A-Za-z])/g) ?? []
  return found.filter(name => examples[name] === undefined && !own.test(name))
}
