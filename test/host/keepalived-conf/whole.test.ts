import { describe, expect, test } from 'vitest'
import { readFiles } from '../../../lib/host/keepalived-conf/read-config.ts'
import { configFiles, goodConfig } from '../../support/keepalived-config.ts'

function rulesOf(text: string, version?: string): string[] {
  return readFiles(configFiles(text, { version })).diagnostics.map(
    ({ rule, mark }) => `${rule} ${mark?.line}`,
  )
}

describe('the configuration as a whole', () => {
  test('a correct configuration has no diagnostics', () => {
    expect(rulesOf(goodConfig)).toEqual([])
  })
  test.each([
    ['', 'empty-configuration undefined'],
    ['# nothing\n\n! at all\n', 'empty-configuration undefined'],
  ])('an empty configuration: %j', (text, expected) => {
    expect(rulesOf(text)).toEqual([expected])
  })
  test('a configuration of another program', () => {
    expect(rulesOf('virtual=192.0.2.10:80\n\treal=192.0.2.11:80 gate\n')).toEqual([
      'unknown-keyword 1',
      'unknown-keyword 2',
      'empty-configuration undefined',
    ])
  })
  test('a configuration with lines only for other ids is not empty', () => {
    expect(rulesOf('@lvs2 global_defs {\n@lvs2 }\n')).toEqual([])
  })
  test('reports a virtual server whose address is not a VIP', () => {
    expect(rulesOf(goodConfig.replace('virtual_server 192.0.2.10', 'virtual_server 192.0.2.20'))).toEqual([
      'vip-in-no-instance 19',
    ])
  })
  test('accepts such an address without instances, because another program may bind it', () => {
    expect(rulesOf(goodConfig.slice(goodConfig.indexOf('virtual_server')))).toEqual([])
  })
  test('an excluded VIP is a VIP too', () => {
    const text = goodConfig
      .replace(
        '    virtual_ipaddress {',
        '    virtual_ipaddress_excluded {\n192.0.2.20\n}\n    virtual_ipaddress {',
      )
      .replace('virtual_server 192.0.2.10', 'virtual_server 192.0.2.20')
    expect(rulesOf(text)).toEqual([])
  })
  test.each(['no_accept', 'strict_mode'])('VIPs that do not answer: %s', cause => {
    const dropped = (text: string) => rulesOf(text).filter(rule => /dropped|reachable/.test(rule))
    const text = goodConfig.replace('virtual_ipaddress', `${cause}\n    virtual_ipaddress`)
    expect(dropped(text)).toEqual(['balanced-vip-dropped 15'])
    // Without virtual servers the rule differs: such a VIP may still serve as a gateway.
    expect(dropped(text.slice(0, text.indexOf('virtual_server')))).toEqual(['vip-not-reachable 15'])
  })
  test('an address owner (priority 255) accepts packets to its VIPs even with no_accept', () => {
    const text = goodConfig
      .replace('virtual_ipaddress', 'no_accept\n    virtual_ipaddress')
      .replace(/priority \d+/, 'priority 255')
    expect(rulesOf(text).filter(rule => /dropped|reachable/.test(rule))).toEqual([])
  })
  test('reports a wrong encoding only once', () => {
    const files = configFiles('')
    const utf16 = {
      ...files,
      sources: {
        ...files.sources,
        main: files.sources.main.map(file => ({
          ...file,
          text: Buffer.from(goodConfig, 'utf16le').toString('latin1'),
        })),
      },
    }
    expect(readFiles(utf16).diagnostics.map(({ rule }) => rule)).toEqual(['utf-16'])
    expect(rulesOf(`\ufeff${goodConfig}`)).toEqual(['byte-order-mark 1'])
    expect(rulesOf(goodConfig.replaceAll('\n', '\r'))).toEqual(['carriage-return 1'])
  })
})
