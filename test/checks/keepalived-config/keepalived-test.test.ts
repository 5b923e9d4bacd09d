import { describe, expect, test } from 'vitest'
import { findUnreported, readMessages } from '../../../lib/checks/keepalived-config/keepalived-test/gather.ts'
import type { Diagnostic } from '../../../lib/host/keepalived-conf/diagnostic.ts'
import { readFiles } from '../../../lib/host/keepalived-conf/read-config.ts'
import { configFiles, goodConfig } from '../../support/keepalived-config.ts'

const path = '/etc/keepalived/keepalived.conf'

const output = `(Line 3) Unknown keyword 'foo_bar'
(/etc/keepalived/keepalived.conf: Line 3) Unknown keyword 'foo_bar'
(/etc/keepalived/conf.d/web.conf: Line 3) Unknown keyword 'bar'
Virtual server [192.0.2.10]:none:80: no protocol set - defaulting to UDP

There are 1 missing '}'s or extra '{'s
There are 1 missing '}'s or extra '{'s
`

test('a message of several processes is read once', () => {
  expect(readMessages(output, path)).toEqual([
    { file: undefined, line: 3, text: "Unknown keyword 'foo_bar'" },
    { file: '/etc/keepalived/conf.d/web.conf', line: 3, text: "Unknown keyword 'bar'" },
    {
      file: undefined,
      line: undefined,
      text: 'Virtual server [192.0.2.10]:none:80: no protocol set - defaulting to UDP',
    },
    { file: undefined, line: undefined, text: "There are 1 missing '}'s or extra '{'s" },
  ])
  expect(readMessages('', path)).toEqual([])
})

function mark(line: number, file = path) {
  return { file, line, column: 1, length: 1 }
}

describe('messages that no rule reports', () => {
  const config = readFiles(configFiles(`${goodConfig}virtual_server fwmark 5 {\n}\nbfd_instance B {\n}\n`))
  const unreported = (diagnostics: readonly Diagnostic[], text = output, elsewhere = false) =>
    findUnreported(readMessages(text, path), diagnostics, path, config, elsewhere).map(each => each.text)

  test('all of it', () => {
    expect(unreported([])).toHaveLength(4)
    expect(unreported([])[0]).toContain('Unknown keyword …')
  })
  test('not those about a line that a rule reports', () => {
    expect(unreported([{ rule: 'unknown-keyword', text: '', mark: mark(3) }])).toHaveLength(3)
    expect(
      unreported([{ rule: 'unknown-keyword', text: '', mark: mark(3, '/etc/keepalived/conf.d/web.conf') }]),
    ).toHaveLength(3)
    const related = [{ mark: mark(3), text: '' }]
    expect(unreported([{ rule: 'missing-brace', text: '', mark: mark(1), related }])).toHaveLength(2)
  })
  test('not those about an address that a rule reports', () => {
    const diagnostic: Diagnostic = { rule: 'no-protocol', text: '', mark: mark(19) }
    expect(unreported([diagnostic]).join()).not.toContain('no protocol set')
  })
  test('not those about an instance that a rule reports, without a line', () => {
    const message = 'VI_1 and VI_2 both use VRID 51 with IPv4 on interface eth0\n'
    expect(unreported([{ rule: 'duplicate-vrid', text: '', mark: mark(8) }], message)).toEqual([])
    expect(unreported([{ rule: 'global-value', text: 'VI_1', mark: mark(2) }], message)).toHaveLength(1)
  })
  test('not those about a BFD instance or a keyword that a rule reports', () => {
    const lost: Diagnostic = { rule: 'bfd-instance-lost', text: '', mark: mark(36) }
    expect(
      unreported([lost], '(Line 37) Configuration error: BFD instance B has no neighbor address set\n'),
    ).toEqual([])
    const unknown: Diagnostic = { rule: 'unknown-block', text: '', values: { keyword: 'foo' } }
    expect(unreported([unknown], "Unknown keyword 'foo'\nUnknown keyword 'bar'\n")).toHaveLength(1)
  })
  test('a firewall mark has two names', () => {
    const diagnostic: Diagnostic = { rule: 'no-scheduler', text: '', mark: mark(34) }
    expect(
      unreported([diagnostic], "Virtual server FWM 5: no scheduler set, setting default 'wlc'\n"),
    ).toEqual([])
    expect(
      unreported([diagnostic], "Virtual server FWM 51: no scheduler set, setting default 'wlc'\n"),
    ).toHaveLength(1)
  })
  test('not those that follow from wrong bytes', () => {
    expect(unreported([{ rule: 'utf-16', text: '' }])).toEqual([])
  })
  test('not those about the kernel of this host', () => {
    expect(unreported([], "IPVS: Can't initialize ipvs: Protocol not available\n")).toEqual([])
  })
  test('not those about interfaces, if the file belongs to another host', () => {
    const missing =
      "(keepalived.conf: Line 5) WARNING - interface eth7 for vrrp_instance VI_1 doesn't exist\n"
    expect(unreported([], missing)).toHaveLength(1)
    expect(unreported([], missing, true)).toEqual([])
  })
  test('a password in a message is not shown', () => {
    expect(unreported([], "(Line 3) Unknown keyword 'auth_pas' auth_pas hunter2\n").join()).not.toContain(
      'hunter2',
    )
  })
})
