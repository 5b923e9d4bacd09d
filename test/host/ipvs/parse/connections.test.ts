import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { formatHexEndpoint, parseConnections } from '../../../../lib/host/ipvs/parse/connections.ts'

const recorded = (name: string) =>
  readFileSync(new URL(`../../../fixtures/connections/${name}.txt`, import.meta.url), 'utf8')

test('connections of a real kernel', () => {
  const found = parseConnections(recorded('well'))
  expect(found).toHaveLength(6)
  expect(found[0]).toEqual({
    client: 'C0000264',
    port: 'C872',
    virtual: 'C000020A 0050',
    server: 'C0000217',
    serverPort: '0050',
    state: 'FIN_WAIT',
    left: 118,
  })
})
test('the copies of the other director do not count', () => {
  expect(parseConnections(recorded('copies'))).toEqual([])
})
test('neither do entries of persistence, and a line that is cut at the end', () => {
  const template = 'TCP C0000264 0000 C000020A 1F90 C0000215 1F90 NONE        LOCAL       58\n'
  expect(parseConnections(`${template}${recorded('well').slice(0, 260)}`)).toHaveLength(2)
})
test('IPv6 addresses have no brackets', () => {
  const [client, vip, server] = [100, 10, 22].map(
    last => `2001:0db8:0000:0000:0000:0000:0000:${`${last}`.padStart(4, '0')}`,
  )
  const [found] = parseConnections(
    `TCP ${client} C872 ${vip} 0050 ${server} 0050 SYN_RECV    LOCAL       58\n`,
  )
  expect([found?.virtual, found?.server].map(each => formatHexEndpoint(each ?? ''))).toEqual([
    '[2001:db8::10]:80',
    '2001:db8::22',
  ])
})
test('names of places', () => {
  expect(formatHexEndpoint('C000020A 0050')).toBe('192.0.2.10:80')
  expect(formatHexEndpoint('C0000216')).toBe('192.0.2.22')
})
test('a real server may have another address family than its VIP', () => {
  const six: string = '2001:0db8:0000:0000:0000:0000:0000:0022'
  const text: string = [`C0000264 C872 C000020A 0050 ${six}`, `${six} C872 ${six} 0050 C0000216`]
    .map(places => `TCP ${places} 0050 ESTABLISHED LOCAL      899\n`)
    .join('')
  expect(parseConnections(text).map(({ server }) => formatHexEndpoint(server))).toEqual([
    '2001:db8::22',
    '192.0.2.22',
  ])
})
