import { hash } from 'node:crypto'

/** Chooses one of some items. The same seed leads to the same choices. */
export type Choose = <T>(items: ArrayLike<T>) => T

export function makeChooser(seed: string): Choose {
  let count = 0
  return <T>(items: ArrayLike<T>) =>
    items[hash('md5', `${seed} ${count++}`, 'buffer').readUInt32LE() % items.length] as T
}

/** Large enough that a quadratic algorithm needs seconds. */
const maxLength = 200_000

const numbers = ['0', '-1', '255', '65536', '4294967296', '9'.repeat(30), '1e9', '0x', '1.5', '']
const characters = [...' \t\n\r\0"\'\\{}[]()<>|#!$@~*?:;,./=-%&a0', '\xff', '\xe2\x80\xae', '\x1b[2J']
const words = [
  '__proto__',
  'constructor',
  '::',
  '0.0.0.0/0',
  '::/999',
  '192.0.2.1-255',
  '2001:db8::/112',
  '$(id)',
]
/** Lines of keepalived.conf and YAML that multiply others. */
const multipliers = [
  '~SEQ(i,1,2000) ',
  '~SEQ(i,1,999999) ',
  '~LST(i,a,b) ',
  '$i=$i$i\n$i ',
  '$i=',
  '&a [*a, *a]',
]
const values = [null, true, -1, 1e99, '', 'x', [], {}, [[]], [null]]

type Mutation = (text: string, choose: Choose, other: string) => string

/** Changes one of the parts that a pattern finds. */
function change(pattern: RegExp, by: Mutation): Mutation {
  return (text, choose, other) => {
    const found = choose<RegExpExecArray | undefined>(text.matchAll(pattern).take(5_000).toArray())
    if (found === undefined) return text
    return (
      text.slice(0, found.index) + by(found[0], choose, other) + text.slice(found.index + found[0].length)
    )
  }
}

function timesFor(part: string, choose: Choose): number {
  return Math.ceil(choose([20, 900, 900, maxLength / 2]) / Math.max(1, part.length)) + 1
}

const repeat: Mutation = (part, choose) => part.repeat(timesFor(part, choose))

/** Many parts that differ in one number: lists that are compared with each other become long. */
const countUp: Mutation = (part, choose) => {
  const marked = change(/\d+/g, () => '\u{100}')(part, choose, '')
  return Array.from({ length: timesFor(part, choose) }, (_, at) => marked.replace('\u{100}', `${at}`)).join(
    '',
  )
}

/** Replaces one value in a line of JSON, which stays valid. */
const changeValue: Mutation = (line, choose, other) => {
  try {
    const places: [Record<string, unknown>, string][] = []
    const tree = JSON.parse(line, function (key, value) {
      places.push([this, key])
      return value
    })
    const [parent, key] = choose(places)
    const old = parent[key]
    parent[key] =
      typeof old === 'string' && choose([true, false])
        ? choose(mutations)(old, choose, other)
        : choose([...values, [old, old], undefined])
    return JSON.stringify(tree)
  } catch {
    return line
  }
}

const line = /^.*\n/gm
const block = /^( {0,16})\S.{0,200}\{\n(?:.*\n){0,60}?\1\}\n/gm

const mutations: readonly Mutation[] = [
  ...[/[^\w\n]|\b\w/g, /\S+ ?/g, line, block].flatMap(unit => [
    change(unit, () => ''),
    change(unit, repeat),
    change(unit, (part, choose, other) => choose(other.match(unit) ?? ['']) + choose(['', part])),
  ]),
  ...[line, block].map(unit => change(unit, countUp)),
  change(/\d+/g, (_, choose) => choose(numbers)),
  change(/[\w.:]+/g, (_, choose) => choose(words)),
  change(/\b|^/gm, (_, choose) => choose(characters)),
  change(/\b|^/gm, (_, choose) => repeat(choose(characters) + choose(['', choose(characters)]), choose, '')),
  change(line, (part, choose) => choose(multipliers) + part.replace(/\d+/, '${i}')),
  (text, choose) => text.slice(0, text.length * choose([0.1, 0.5, 0.9, 0.99])),
]

/** Changes characters, numbers, words, lines, blocks and values of JSON. It takes new parts from the other text. */
export function mutate(text: string, choose: Choose, other: string): string {
  let changed = text
  for (let left = choose([1, 1, 2, 4]); left > 0; left--) {
    const mutation =
      /^[[{]/.test(changed) && choose([true, true, false]) ? change(/^.+$/gm, changeValue) : choose(mutations)
    changed = mutation(changed, choose, other).slice(0, maxLength)
  }
  return changed
}
