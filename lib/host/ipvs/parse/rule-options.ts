/** Splits a rule into its options as popt does, the library that reads the command line of ipvsadm. */

import { quote } from '@lvs/plugin/text'
import { TableError } from './table-error.ts'

/** An unknown option or a missing value. Unlike after other mistakes, `ipvsadm -R` continues with the next line. */
export class OptionError extends TableError {}

/** The options of ipvsadm 1.31, each with its letters before the comma. A final `=` means that it takes a value. */
const declarations: string = `A,add-service E,edit-service D,delete-service C,clear Ll,list Z,zero a,add-server e,edit-server
  d,delete-server set h,help v,version R,restore S,save start-daemon= stop-daemon= t,tcp-service= u,udp-service=
  sctp-service= f,fwmark-service= s,scheduler= p,persistent= M,netmask= r,real-server= m,masquerading i,ipip g,gatewaying
  w,weight= x,u-threshold= y,l-threshold= n,numeric c,connection mcast-interface= syncid= timeout daemon stats rate
  thresholds persistent-conn nosort sort X,exact 6,ipv6 o,ops pe= b,sched-flags= mcast-group= mcast-port= mcast-ttl=
  sync-maxlen= tun-info tun-type= tun-port= tun-nocsum tun-csum tun-remcsum`

/** Maps each spelling of an option to its shortest name, and to whether it takes a value. */
const known = new Map<string, readonly [name: string, hasValue: boolean]>()
for (const [, letters = '', long, sign] of declarations.matchAll(/(?:(\w+),)?([\w-]+)(=)?/g)) {
  const spellings: string[] = [...[...letters].map(letter => `-${letter}`), `--${long}`]
  for (const spelling of spellings) known.set(spelling, [spellings[0] ?? '', sign !== undefined])
}

export type RuleOption = readonly [name: string, value?: string]

/**
 * Parses `-s rr`, `-srr`, `-s=rr`, `--scheduler rr`, `--scheduler=rr`, and bundles such as `-At`.
 * It yields one option at a time, because the first mistake of a line decides whether ipvsadm stops.
 * The words that are not options are added to `operands`.
 */
export function* readOptions(words: readonly string[], operands: string[]): Generator<RuleOption, undefined> {
  for (let at = 0; at < words.length; ) {
    const word: string = words[at++] ?? ''
    if (word === '--') {
      operands.push(...words.slice(at))
      return
    }
    if (word.length < 2 || !word.startsWith('-')) {
      operands.push(word)
      continue
    }
    const isLong: boolean = word.startsWith('--')
    for (let rest: string | undefined = word.slice(1); rest !== undefined; ) {
      const length: number = isLong ? `${rest}=`.indexOf('=') : 1
      const [name, hasValue] = known.get(`-${rest.slice(0, length)}`) ?? []
      if (name === undefined || (!hasValue && rest[length] === '='))
        throw new OptionError(`unknown option ${quote(word)}`)
      rest = rest.length > length ? rest.slice(length).replace(/^=/, '') : undefined
      if (!hasValue) yield [name]
      // The value of -p is optional.
      else if (rest === undefined && name === '-p' && (words[at] ?? '-').startsWith('-')) yield [name]
      else {
        const value: string | undefined = rest ?? words[at++]
        if (value === undefined) throw new OptionError(`option ${name} has no value`)
        yield [name, value]
        break
      }
    }
  }
}
