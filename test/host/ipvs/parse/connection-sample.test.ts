import { expect, test } from 'vitest'
import { summarizeConnections } from '../../../../lib/host/ipvs/parse/connection-sample.ts'

function line(port: number, state: string, left: number, origin = 'LOCAL'): string {
  const from = port.toString(16).toUpperCase().padStart(4, '0')
  return `TCP C0000264 ${from} C000020A 0050 C0000215 0050 ${state.padEnd(11)} ${origin.padEnd(6)} ${`${left}`.padStart(7)}\n`
}
const kindsOf = (...lines: readonly string[]) =>
  summarizeConnections(lines.join('')).prints?.map(({ kind }) => kind)

test('a connection and its copy have the same fingerprint', () => {
  const [own, copy, other] = [
    line(1, 'ESTABLISHED', 899),
    line(1, 'FIN_WAIT', 119, 'SYNC'),
    line(2, 'ESTABLISHED', 899),
  ].map(each => summarizeConnections(each).prints?.[0]?.fingerprint)
  expect(own).toMatch(/^[\da-f]{4}$/)
  expect(copy).toBe(own)
  expect(other).not.toBe(own)
})
test('a connection is only idle if that holds for any round timeout', () => {
  expect(kindsOf(line(1, 'ESTABLISHED', 899), line(2, 'ESTABLISHED', 890))).toEqual(['busy', 'idle'])
  expect(kindsOf(line(1, 'ESTABLISHED', 858))).toEqual(['idle'])
  expect(kindsOf(line(1, 'ESTABLISHED', 299), line(2, 'ESTABLISHED', 280))).toEqual(['busy', 'idle'])
  expect(kindsOf(line(1, 'ESTABLISHED', 7_199))).toEqual(['busy'])
})
test('connections that have just ended, or are about to be forgotten, need no copy', () => {
  const lines = [119, 118, 100, 60, 5].map((left, at) => line(at + 1, 'FIN_WAIT', left))
  expect(summarizeConnections(`${lines.join('')}${line(9, 'TIME_WAIT', 80, 'SYNC')}`)).toMatchObject({
    ended: 2,
    endedCopies: 1,
  })
})
test('many connections have no fingerprints', () => {
  const lines = Array.from({ length: 1_200 }, (_, at) =>
    line(at + 1, 'ESTABLISHED', at % 4 === 0 ? 899 : 700),
  )
  expect(summarizeConnections(lines.join(''))).toMatchObject({ prints: undefined, idleShare: 0.75 })
})
test('persistence is counted for each real server, also for firewall marks, but not if it is invalid', () => {
  const text = `TCP C0000264 0000 C000020A 1F90 C0000215 1F90 NONE        LOCAL       58
IP  C0000265 0000 00000001 0000 C0000215 0000 ASSURED     SYNC       300
TCP C0000266 0000 C000020A FFFF C0000216 FFFF NONE        LOCAL       58
`
  expect(summarizeConnections(text).remembered).toEqual([['192.0.2.21', 2, 300]])
})
test('entries for UDP are counted for each real server, without those of persistence', () => {
  const text = ['C872', 'C873', '0000'].map(
    port => `UDP C0000264 ${port} C000020A 0035 C0000215 0035 UDP         LOCAL      280\n`,
  )
  expect(summarizeConnections(text.join('')).flows).toEqual([['192.0.2.21', 2]])
})
test('the result contains no address of a client', () => {
  expect(JSON.stringify(summarizeConnections(line(1, 'ESTABLISHED', 899)))).not.toMatch(
    /C0000264|192\.0\.2\.100/i,
  )
})
