import { type Pages, readPages } from '../../../../lib/cluster/commands/explain/pages.ts'
import {
  PageError,
  parseRemedy,
  type Remedy,
  type RemedyStep,
} from '../../../../lib/cluster/commands/explain/remedy.ts'
import { checks } from '../../../support/contract.ts'

/** A rule and its remedy. */
export interface ExplainedRule {
  readonly check: string
  readonly rule: string
  readonly remedy: Remedy
}

export const pages: Pages = readPages()

/** All rules of all checks, with their remedies. */
export const explainedRules: readonly ExplainedRule[] = checks.flatMap(({ name: check, rules }) =>
  Object.keys(rules).flatMap(rule => {
    try {
      return [{ check, rule, remedy: parseRemedy(rule, pages.get(rule) ?? '', check) }]
    } catch (error) {
      // test/scripts/rule-pages.test.ts reports the mistake in this page.
      if (error instanceof PageError) return []
      throw error
    }
  }),
)

/** The remedies of one check, by their rule. */
export function remediesOf(name: string): Map<string, Remedy> {
  return new Map(
    explainedRules.filter(({ check }) => check === name).map(({ rule, remedy }) => [rule, remedy]),
  )
}

/** The commands of these steps, without duplicates. */
export function commandsOf(steps: readonly RemedyStep[]): string[] {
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
