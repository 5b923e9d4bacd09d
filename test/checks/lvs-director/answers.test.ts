import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import {
  countAnswers,
  findIdleStates,
  withoutQueued,
} from '../../../lib/checks/lvs-director/path/gather/count-answers.ts'
import {
  type IpvsConnection,
  keyOfConnection,
  parseConnections,
} from '../../../lib/host/ipvs/parse/connections.ts'

const recorded = (name: string) =>
  parseConnections(readFileSync(new URL(`../../fixtures/connections/${name}.txt`, import.meta.url), 'utf8'))

describe('connections of a real kernel', () => {
  test('all real servers answer', () => {
    expect(countAnswers(recorded('well'))).toEqual([])
  })
  test('one real server has stopped answering a client to which the others answer', () => {
    const [found] = countAnswers(recorded('one-silent'))
    const silent = found?.servers.filter(({ unanswered }) => unanswered > 0)
    expect(silent).toMatchObject([{ address: '192.0.2.22', unanswered: 2, witnessed: 2, clients: 1 }])
  })
  test('the firewall of the director drops all but the first packet', () => {
    const [found] = countAnswers(recorded('cut'))
    expect(found).toMatchObject({ cut: 8, regulars: 1 })
    expect(found?.servers.every(({ unanswered }) => unanswered > 0)).toBe(true)
  })
  test('the queued SYNs of clients that have given up count only if they came long after the takeover', () => {
    const countLost = (secondsAsMaster: number) =>
      countAnswers(withoutQueued(recorded('after-takeover'), secondsAsMaster))
        .flatMap(({ servers }) => servers)
        .reduce((sum, { unanswered, pending }) => sum + unanswered + pending, 0)
    expect([5, 6, 9, 11, 3_600].map(countLost)).toEqual([0, 0, 0, 6, 6])
  })
  test('with NAT, a connection that was closed properly looks the same', () => {
    const behindNat = new Set(['192.0.2.21', '192.0.2.22', '192.0.2.23', '192.0.2.24'])
    expect(countAnswers(recorded('cut'), behindNat)).toEqual([])
  })
})

describe('made up', () => {
  const connect = (client: string, server: number, state: string, left: number): IpvsConnection => ({
    client: client.padStart(8, '0'),
    port: `${left}`.padStart(4, '0'),
    virtual: 'C000020A 0050',
    serverPort: '0050',
    server: `C00002${server}`,
    state,
    left,
  })
  const look = (connections: readonly IpvsConnection[], waiting?: ReadonlyMap<string, number>) =>
    countAnswers(connections, undefined, waiting)[0]?.servers.find(({ address }) => address === '192.0.2.22')

  test('a client that another service with NAT has answered is not a scanner', () => {
    const waiting = connect('A', 16, 'SYN_RECV', 59)
    const ended = { ...connect('A', 15, 'TIME_WAIT', 119), virtual: 'C000020A 01BB' }
    const countWitnessed = (twoWay: string[]) =>
      countAnswers([waiting, ended], new Set(twoWay), new Map([[keyOfConnection(waiting), 59]]))[0]?.retries
        ?.witnessed
    expect([countWitnessed(['192.0.2.21']), countWitnessed([])]).toEqual([1, 0])
  })

  test('connections that were cut more than a minute ago do not look new', () => {
    expect(look([connect('A', 16, 'TIME_WAIT', 55), connect('A', 16, 'TIME_WAIT', 54)])).toBeUndefined()
  })
  test('a connection may get its answer for three seconds', () => {
    expect(look([connect('A', 16, 'SYN_RECV', 58)])).toMatchObject({ unanswered: 0, pending: 1 })
    expect(look([connect('A', 16, 'SYN_RECV', 57)])).toMatchObject({ unanswered: 1, pending: 0 })
    const waiting = new Map([['0000000A 0058 C000020A 0050', 59]])
    expect(look([connect('A', 16, 'SYN_RECV', 58)], waiting)).toMatchObject({ unanswered: 1 })
  })
  test('a client repeats its SYN between two snapshots, but a flood only sends new ones', () => {
    const halfOpen = (client: string, left: number) => ({
      ...connect(client, 16, 'SYN_RECV', left),
      port: '9000',
    })
    const waiting = new Map(['A', 'B'].map(client => [keyOfConnection(halfOpen(client, 59)), 59]))
    const [found] = countAnswers(
      [halfOpen('A', 59), halfOpen('B', 57), halfOpen('C', 59)],
      undefined,
      waiting,
    )
    expect(found).toMatchObject({
      isNeverAnswered: true,
      retries: { connections: 2, repeated: 1, witnessed: 0 },
    })
  })
  test('a fast flood from one address is not a client that repeats its SYN', () => {
    const flood = Array.from({ length: 2_000 }, (_, port) => ({
      ...connect('A', 16, 'SYN_RECV', 59),
      port: `${port}`,
    }))
    const [found] = countAnswers(flood, undefined, new Map(flood.map(each => [keyOfConnection(each), 59])))
    expect(found?.retries).toMatchObject({ connections: 2_000, repeated: 0 })
  })
  test('an old one proves nothing: somebody may have fixed the cause', () => {
    expect(look([connect('A', 16, 'SYN_RECV', 31)])).toMatchObject({ unanswered: 1 })
    expect(look([connect('A', 16, 'SYN_RECV', 30)])).toBeUndefined()
  })
  test('a later answer shows that the real server is well', () => {
    expect(look([connect('A', 16, 'SYN_RECV', 40), connect('B', 16, 'FIN_WAIT', 119)])).toBeUndefined()
  })
  test('a client that has lost its network gets no answer from anybody', () => {
    const lost = [15, 16, 17].flatMap(server => [
      connect('A', server, 'FIN_WAIT', 100),
      connect('A', server, 'SYN_RECV', 50),
    ])
    expect(look(lost)).toMatchObject({ unanswered: 1, witnessed: 0 })
  })
  test('another virtual server answers the same client', () => {
    const other = { ...connect('A', 15, 'FIN_WAIT', 110), virtual: 'C000020A 01BB' }
    const lost = [connect('A', 16, 'FIN_WAIT', 90), connect('A', 16, 'SYN_RECV', 50)]
    expect(countAnswers([...lost, other])).toMatchObject([{ regulars: 1, answeredElsewhere: 1 }])
    expect(countAnswers([...lost, { ...other, left: 80 }])).toMatchObject([{ answeredElsewhere: 0 }])
  })
  test('after a repair, repeated SYN-ACKs make the lost connections look newer than the answer', () => {
    const lost = [47, 46, 46].map(left => connect('A', 16, 'SYN_RECV', left))
    const answered = (left: number) =>
      countAnswers([...lost, connect('A', 16, 'TIME_WAIT', left)], new Set(['192.0.2.22']))
    expect(answered(105)).toMatchObject([{ regulars: 0 }])
    expect(answered(85)).toMatchObject([{ regulars: 1 }])
  })
  test('ipvsadm --set has changed the times', () => {
    const fast = [connect('A', 16, 'FIN_WAIT', 9), connect('A', 16, 'SYN_RECV', 50)]
    expect(look(fast)).toBeUndefined()
  })
  test.each([
    { state: 'ESTABLISHED', first: 400, second: 397, unanswered: 1 },
    { state: 'ESTABLISHED', first: 6_000, second: 5_998, unanswered: 1 },
    { state: 'FIN_WAIT', first: 40, second: 37, unanswered: 1 },
    // A packet has renewed the time, so somebody has changed it.
    { state: 'ESTABLISHED', first: 299, second: 299, unanswered: undefined },
    { state: 'FIN_WAIT', first: 9, second: 8, unanswered: undefined },
    // This time is the usual one, so the answer is five seconds old.
    { state: 'ESTABLISHED', first: 898, second: 895, unanswered: undefined },
  ])('$state with $first and then $second seconds left', ({ state, first, second, unanswered }) => {
    const list = (left: number) => [connect('A', 16, state, left), connect('A', 16, 'SYN_RECV', 50)]
    const [found] = countAnswers(
      list(second),
      undefined,
      new Map(),
      findIdleStates(list(first), list(second)),
    )
    expect(found?.servers[0]?.unanswered).toBe(unanswered)
  })
})
