import { readMatches } from './iptables-matches.ts'
import type { Action, Base, Chain, Hook, Rule, Ruleset } from './ruleset.ts'

const hooks: Readonly<Record<string, Hook>> = {
  PREROUTING: 'prerouting',
  INPUT: 'input',
  FORWARD: 'forward',
  OUTPUT: 'output',
  POSTROUTING: 'postrouting',
}

/** The order of the tables in each hook: include/uapi/linux/netfilter_ipv4.h. */
const priorities: Readonly<Record<string, number>> = { raw: -300, mangle: -150, filter: 0, security: 50 }

/** These targets let the packet go on to the next rule. */
const harmless =
  /^(?:LOG|NFLOG|ULOG|TRACE|AUDIT|TCPMSS|TCPOPTSTRIP|CLASSIFY|DSCP|TOS|TTL|HL|ECN|CHECKSUM|SET|TEE|SECMARK|CONNSECMARK|RATEEST|IDLETIMER|LED)$/

/**
 * The output of `iptables-save` or `ip6tables-save`; undefined for any other text, and if it ends inside a table.
 * @param program the one that changes these rules, such as `iptables-legacy`
 */
export function parseIptablesSave(
  text: string,
  family: 4 | 6,
  program: string = family === 4 ? 'iptables' : 'ip6tables',
): Ruleset | undefined {
  const all: Chain[] = []
  const rulesOf = new Map<string, Rule[]>()
  const families = [family]
  let [table, title] = ['', '']
  for (const line of text.split('\n')) {
    if (line.startsWith('*')) {
      if (table !== '') return undefined
      table = line.slice(1).trim()
      title = `${program} ${table}`
    } else if (line === 'COMMIT') {
      table = ''
      rulesOf.clear()
    } else if (line.startsWith(':')) {
      const [name = '', policy] = line.slice(1).split(' ')
      const base = readBase(table, name, policy)
      const about = { table: title, name, families, rules: [] }
      all.push(base === undefined ? about : { ...about, base })
      rulesOf.set(name, about.rules)
    } else if (line.startsWith('-A ')) {
      // Thousands of rules: this is faster than a pattern.
      const end = line.includes(' ', 3) ? line.indexOf(' ', 3) : line.length
      const rules = rulesOf.get(line.slice(3, end))
      if (rules === undefined) return undefined
      rules.push(readRule(line.slice(end + 1)))
    } else if (line !== '' && !line.startsWith('#')) return undefined
  }
  return table === '' ? all : undefined
}

function readBase(table: string, name: string, policy: string | undefined): Base | undefined {
  const hook = hooks[name]
  if (hook === undefined || policy === '-') return undefined
  const isNat = table === 'nat'
  const natPriority = hook === 'prerouting' || hook === 'output' ? -100 : 100
  return {
    hook,
    priority: isNat ? natPriority : (priorities[table] ?? 0),
    isNat,
    drops: policy === 'DROP',
  }
}

function readRule(text: string): Rule {
  // Kubernetes has a comment in each rule, and words with quotation marks are slow to split.
  const words = splitWords(text.replace(/^([^"]* )?-m comment --comment "[^"\\]*" /, '$1-m comment '))
  const at = words.findIndex(word => word === '-j' || word === '-g')
  const target = at < 0 ? [] : words.splice(at)
  // An array that has grown has room for 17 items, but its copy has none to spare.
  return { text, conditions: readMatches(words).slice(), actions: readTarget(target) }
}

/** iptables-save quotes words with blanks, as in `--comment "a \"b\""`. */
function splitWords(text: string): string[] {
  if (!text.includes('"')) return text.split(' ')
  return (text.match(/"(?:[^"\\]|\\.)*"|\S+/g) ?? []).map(word =>
    word.startsWith('"') ? word.slice(1, -1).replace(/\\(.)/g, '$1') : word,
  )
}

function readTarget(words: readonly string[]): Action[] {
  const kind = words[0]
  const target = words[1] ?? ''
  const options = words.slice(2)
  const find = (name: string) => options[options.indexOf(name) + 1] ?? ''
  if (kind === undefined || harmless.test(target)) return []
  if (kind === '-g') return [{ do: 'goto', chain: target }]
  switch (target) {
    case 'ACCEPT':
      return [{ do: 'accept' }]
    case 'DROP':
    case 'REJECT':
      return [{ do: 'drop' }]
    case 'RETURN':
      return [{ do: 'return' }]
    case 'NOTRACK':
      return [{ do: 'notrack' }]
    case 'CT':
      return options.includes('--notrack') ? [{ do: 'notrack' }] : []
    case 'MARK':
      return [readMark(find('--set-xmark'))]
    case 'CONNMARK':
      return options.includes('--restore-mark') ? [{ do: 'restore mark' }] : []
    case 'DNAT':
      return [{ do: 'redirect', to: find('--to-destination') }]
    case 'REDIRECT':
      return [
        {
          do: 'redirect',
          to: options.includes('--to-ports') ? `port ${find('--to-ports')}` : 'this host',
        },
      ]
    case 'NFQUEUE':
      return options.includes('--queue-bypass') || options.includes('--queue-balance')
        ? [{ do: 'unknown' }]
        : [{ do: 'queue', number: Number(options.includes('--queue-num') ? find('--queue-num') : 0) }]
    case 'SNAT':
    case 'MASQUERADE':
      return [{ do: 'source' }]
    default:
      // Names of chains have no rules of spelling: without such a chain, it is a target that the check does not know.
      return [{ do: 'jump', chain: target }]
  }
}

/** `0x1/0xffffffff` */
function readMark(text: string): Action {
  const [value, mask] = text.split('/').map(Number)
  if (value === undefined || Number.isNaN(value)) return { do: 'restore mark' }
  return { do: 'mark', value, mask: mask ?? 0xffff_ffff }
}
