import { describe, expect, test } from 'vitest'
import { httpOptions } from '../../../lib/checks/shared/requests/http/options.ts'
import { tcpOptions } from '../../../lib/checks/shared/requests/tcp/options.ts'
import { commonOptions } from '../../../lib/plugin/options/common.ts'
import { type OptionTable, takesValue } from '../../../lib/plugin/options/option.ts'
import { makeSoundCases } from './generate.ts'
import { choices } from './options.ts'

const tables: Readonly<Record<string, OptionTable>> = {
  http: { ...commonOptions, ...httpOptions },
  tcp: { ...commonOptions, ...tcpOptions },
}

/** All spellings that an option for a version might accept. */
const versions: string[] = [0, 1, 2, 3, 4]
  .flatMap(major => ['', '.0', '.1', '.2', '.3', '.4'].map(minor => `${major}${minor}`))
  .flatMap(version => [version, `${version}+`])

describe.each(['http', 'tcp'] as const)('the generator for --%s', mode => {
  // -h and -V send nothing, and real databases judge the protocol handshakes.
  // curl has nothing like the options for further certificates, which openssl judges.
  const others = ['help', 'version', 'any-name', 'certificate-server', 'certificate-name']
  const options = Object.entries(tables[mode] ?? {}).filter(
    ([name, { section }]) => !others.includes(name) && section !== 'Protocol handshake',
  )
  const listWords = (cases: ReturnType<typeof makeSoundCases>) =>
    new Set(cases.filter(each => each.mode === mode).flatMap(({ argv }) => argv))
  const sound = listWords(makeSoundCases(1))

  test('has each option', () => {
    const written = new Set([...sound].map(word => word.split('=', 1)[0]))
    expect(options.map(([name]) => name).filter(name => !written.has(`--${name}`))).toEqual([])
  })

  test('has no other option', () => {
    expect(Object.keys(choices[mode]).filter(name => tables[mode]?.[name] === undefined)).toEqual([])
  })

  test('lets each value of a choice or a version succeed', () => {
    const accepted = options.flatMap(([name, option]) => {
      if (!takesValue(option)) return []
      const { placeholder, parse } = option.kind
      const words = /^[a-z\d.]+\|/.test(placeholder) ? placeholder.split('|') : []
      const candidates = ['ssl', 'http-version'].includes(name) ? [...words, ...versions] : words
      return candidates.filter(word => parse(word) !== undefined).map(word => `--${name}=${word}`)
    })
    expect(accepted).toContain('--ssl=1.1+')
    expect(accepted.filter(word => !sound.has(word))).toEqual([])
  })
})
