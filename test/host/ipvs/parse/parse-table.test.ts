import { describe, expect, test } from 'vitest'
import { parseTable } from '../../../../lib/host/ipvs/parse/parse-table.ts'
import { describeProblems } from './problems.ts'

const titles = 'IP Virtual Server version 1.2.1 (size=4096)\nProt LocalAddress:Port Scheduler Flags\n'
const proc = `${titles}  -> RemoteAddress:Port Forward Weight ActiveConn InActConn\n`
const list = `${titles}  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn\n`
const service = '-A -t 192.0.2.1:80 -s rr\n'

function keys(text: string): string[] {
  const { table, problem } = parseTable(text)
  expect(problem).toBeUndefined()
  return [...(table?.services.keys() ?? [])]
}

describe('a problem', () => {
  const table: readonly (readonly [title: string, text: string, line: number | undefined])[] = [
    ['a column', `${list}TCP  192.0.2.1:80 rr\n  -> 192.0.2.11:80 Route x 0 0\n`, 5],
    ['a patched kernel', `${list}TCP  192.0.2.1:80 rr\n  -> 192.0.2.11:80 FullNat 1 0 0\n`, 5],
    ['too few columns', `${list}TCP  192.0.2.1:80 rr\n  -> 192.0.2.11:80 Route 1 0\n`, 5],
    ['an address', `${list}TCP  192.0.2.256:80 rr\n`, 4],
    ['IPv6 without brackets', `${list}TCP  2001:db8::1:80 rr\n`, 4],
    ['an address of proc', `${proc}TCP  192.0.2.1:80 rr\n`, 4],
    ['a mark of proc', `${proc}FWM  5 rr\n`, 4],
    ['no scheduler', `${proc}TCP  C0000201:0050 \n`, 4],
    ['flags of proc', `${proc}TCP  C0000201:0050 rr persistent 6000\n`, 4],
    ['a flag', `${list}TCP  192.0.2.1:80 rr persistent 60 musk\n`, 4],
    ['an unknown line', `${list}hello\n`, 4],
    ['an unknown line after a blank one', `${list}\nhello\n`, 5],
    ['a server alone', `${list}  -> 192.0.2.11:80 Route 1 0 0\n`, 4],
    ['mixed families', `${list}TCP  192.0.2.1:80 rr\n  -> [2001:db8::b]:80 Route 1 0 0\n`, 5],
    [
      'a server twice',
      `${list}TCP  192.0.2.1:80 rr\n  -> 192.0.2.11:80 Route 1 0 0\n  -> 192.0.2.11:80 Masq 2 0 0\n`,
      6,
    ],
    ['a service twice', `${list}TCP  192.0.2.1:80 rr\nTCP  192.0.2.1:80 wrr\n`, undefined],
    ['titles cut at their beginning', list.slice(5), undefined],
    ['titles that end', titles, 2],
    ['titles that were changed', `${titles}TCP  192.0.2.1:80 rr\n`, 3],
    ['a cut', `${list}TCP  192.0.2.1:80 rr`, 4],
    ['a cut in the titles', `${titles.trimEnd()}`, 2],
    ['nothing', '', undefined],
    ['a web page', '<!DOCTYPE html>\n<html>\n', undefined],
    ['a program', '\x7fELF\x02\x01\0\0\n', undefined],
    ['a keepalived.conf', '! the config\nvirtual_server 192.0.2.1 80 {\n', undefined],
    ['a shell without ipvsadm', 'bash: ipvsadm: command not found\n', undefined],
    ['an option twice', '-A -t 192.0.2.1:80 -s rr -s wrr\n', 1],
    ['an unknown option', '-A -t 192.0.2.1:80 --schedular rr\n', 1],
    ['an option of a server', `${service}-a -t 192.0.2.1:80 -r 192.0.2.11:80 --tun-typ ipip\n`, 2],
    ['an option without a value', '-A -t 192.0.2.1:80 -s\n', 1],
    ['two targets', '-A -t 192.0.2.1:80 -f 5\n', 1],
    ['a mark', '-A -f zero\n', 1],
    ['another command', `${service}-C\n`, 2],
    ['a server without its service', `${service}-a -u 192.0.2.1:80 -r 192.0.2.11:80\n`, 2],
    ['no server', `${service}-a -t 192.0.2.1:80\n`, 2],
    ['two methods', `${service}-a -t 192.0.2.1:80 -r 192.0.2.11 -g -m\n`, 2],
    ['a weight', `${service}-a -t 192.0.2.1:80 -r 192.0.2.11 -w -1\n`, 2],
    ['a mask', '-A -t 192.0.2.1:80 -p 60 -M /24\n', 1],
    ['a mask of IPv6', '-A -f 5 -6 -p 60 -M 129\n', 1],
    ['a typographic dash', `${service}-a -t 192.0.2.1:80 \u2013r 192.0.2.11\n`, 2],
    ['typographic dashes only', service.replaceAll('-', '\u2013'), 1],
    ['a full-width colon', `${list}TCP  192.0.2.1\uff1a80 rr\n`, 4],
    ['a time', '-A -t 192.0.2.1:80 -p 1h\n', 1],
  ]

  test.each(table)('%s: names the line', (_, text, line) => {
    const { problem } = parseTable(text)
    expect(problem?.text).toMatch(/./)
    expect(problem?.line).toBe(line)
  })

  test('the wording', async () => {
    const problems = table.map(([title, text]) => [title, parseTable(text).problem] as const)
    await expect(describeProblems(problems)).toMatchFileSnapshot('wording.txt')
  })

  test('the text comes from an unexpected source', () => {
    expect(parseTable(service, 'list').problem?.text).toContain('ipvsadm -Ln')
    expect(parseTable('', 'proc').problem).toBeDefined()
  })
})

describe('a saved table may be written by hand', () => {
  const server = (text: string) => [...(parseTable(text).table?.services.values() ?? [])][0]?.servers[0]
  const first = (text: string) => [...(parseTable(text).table?.services.values() ?? [])][0]

  test('long options, with and without =', () => {
    const text =
      '# by hand\n\n--add-service --tcp-service=192.0.2.1:80 --scheduler rr --persistent\n' +
      '--add-server --tcp-service 192.0.2.1:80 --real-server 192.0.2.11 --masquerading --weight=5 -x 10 -y 5\n'
    expect(first(text)).toMatchObject({ scheduler: 'rr', persistence: { timeout: 360, granularity: 32 } })
    expect(server(text)).toMatchObject({ port: 80, forward: 'NAT', weight: 5 })
  })

  test('the defaults of ipvsadm', () => {
    const text = '-A -t 192.0.2.1:80\n-a -t 192.0.2.1:80 -r 192.0.2.11\n'
    expect(first(text)).toMatchObject({ scheduler: 'wlc', flags: [], onePacket: false })
    expect(server(text)).toEqual({ family: 4, address: '192.0.2.11', port: 80, forward: 'DR', weight: 1 })
  })

  test('ops and pe without dashes: ipvsadm 1.26 saves them like this', () => {
    expect(first('-A -u 192.0.2.1:5060 -s rr -p 300 pe sip ops\n')).toMatchObject({
      onePacket: true,
      persistence: { timeout: 300, engine: 'sip' },
    })
  })

  test('a byte order mark and Windows line ends', () => {
    expect(keys(`\ufeff${service.replace('\n', '\r\n')}`)).toEqual(['TCP 192.0.2.1:80'])
  })
})

describe('oddities of the sources', () => {
  test('a mark over 2^31 is a negative number in ipvsadm', () => {
    expect(keys(`${list}FWM  -1 rr\n`)).toEqual(['FWM 4294967295'])
    expect(keys('-A -f -2 -6 -s rr\n')).toEqual(['FWM 4294967294 IPv6'])
    expect(keys(`${proc}FWM  FFFFFFFF rr \n`)).toEqual(['FWM 4294967295'])
  })

  test('masks and real servers in /proc/net/ip_vs show the family of a mark', () => {
    const mark = 'FWM  00000005 rr '
    const server4 = '  -> C000020B:0050      Route   1      0          0         \n'
    const server6 = server4.replace('C000020B', '[2001:0db8:0000:0000:0000:0000:0000:000b]')
    expect(keys(`${proc}${mark}\n${server6}${mark}\n${server4}`)).toEqual(['FWM 5 IPv6', 'FWM 5'])
    expect(keys(`${proc}${mark}\n${mark}\n${server4}`)).toEqual(['FWM 5 IPv6', 'FWM 5'])
    expect(keys(`${proc}${mark}persistent 6000 80000000\n${mark}persistent 6000 FFFFFFFF\n`)).toEqual([
      'FWM 5 IPv6',
      'FWM 5',
    ])
    expect(parseTable(`${proc}${mark}\n${mark}\n${mark}\n`).problem?.text).toContain('FWM 5')
  })

  test('without real servers the family of a mark is a guess', () => {
    const { table } = parseTable(`${proc}FWM  00000005 rr \n`)
    expect(table?.services.get('FWM 5')).toMatchObject({ familyAssumed: true })
  })

  test('ipvsadm saves what it cannot load', () => {
    const text = '-A -t 192.0.2.1:0 -s mh -o -b \n-a -t 192.0.2.1:0 -r 192.0.2.11:81 -g -w 2\n'
    expect(parseTable(text).table?.services.get('TCP 192.0.2.1:0')).toMatchObject({
      flags: [],
      onePacket: true,
      servers: [{ port: 81, weight: 2 }],
    })
  })

  test('a counter below zero is 0', () => {
    const row = (counts: string) => `TCP  192.0.2.1:80 rr\n  -> 192.0.2.11:80 Route 1 ${counts}\n`
    const { table } = parseTable(list + row('4294967295 7'))
    expect(table?.services.get('TCP 192.0.2.1:80')?.servers).toMatchObject([{ active: 0, inactive: 7 }])
  })
})
