import { type Answer, decode, encode, TRUNCATED_RESPONSE } from 'dns-packet'
import { describe, expect, test } from 'vitest'
import { identifyResponse, readResponse, writeQuery } from '../../../../lib/host/requests/dns-message.ts'
import {
  firstRecord,
  pointerTo,
  question,
  records,
  withRecords,
  writePointerChains,
  writeResponse,
} from '../../../support/dns-answers.ts'
import { www } from '../../../support/udp-server.ts'

test('a query asks for recursion, and offers EDNS only on request', () => {
  expect(decode(writeQuery(question, 7))).toMatchObject({
    id: 7,
    flag_rd: true,
    questions: [question],
    additionals: [],
  })
  expect(decode(writeQuery(question, 7, 1_232)).additionals).toMatchObject([{ udpPayloadSize: 1_232 }])
})

describe('the id of a response', () => {
  const asking = (more: object): Buffer =>
    encode({ type: 'response', id: 7, questions: [{ ...question, ...more } as never] })

  test.each<[string, Buffer, boolean]>([
    ['the same question', writeResponse([www]), true],
    ['the name in upper case', asking({ name: 'WWW.example.com' }), true],
    ['REFUSED without the question', encode({ type: 'response', id: 7, flags: 5 }), true],
    ['NOERROR without the question', encode({ type: 'response', id: 7, answers: [www] }), false],
    ['another name', asking({ name: 'example.com' }), false],
    ['another type', asking({ type: 'MX' }), false],
    ['another class', asking({ class: 'CH' }), false],
    ['another opcode', writeResponse([], 4 << 11), false],
    ['the query itself', writeQuery(question, 7), false],
    ['half a question', writeResponse([]).subarray(0, 20), false],
    ['nothing', Buffer.alloc(0), false],
  ])('%s', (_, message, isAccepted) => {
    expect(identifyResponse(message, question)).toEqual(isAccepted ? 7 : expect.any(String))
  })
})

test.each(records)('the text of a record: %j', (answer, data) => {
  expect(readResponse(writeResponse([answer]), question)?.records).toEqual([{ type: answer.type, data }])
})

test('only the records of the name and of its aliases count, in any order and also in a circle', () => {
  const answers: Answer[] = [
    { type: 'A', name: 'other.example.com', data: '192.0.2.1' },
    { type: 'A', name: 'WEB.example.com', data: '192.0.2.2' },
    { type: 'TXT', name: 'web.example.com', data: 'another type' },
    { type: 'CNAME', name: 'web.example.com', data: 'www.example.com' },
    { type: 'CNAME', name: 'www.example.com', data: 'web.example.com' },
  ]
  const read = readResponse(writeResponse(answers), { ...question, type: 'A' })
  expect(read?.records.map(({ data }) => data)).toEqual(['web.example.com', '192.0.2.2', 'www.example.com'])
})

test.each<[string, Buffer]>([
  [
    'a name that points to itself',
    withRecords(1, `${pointerTo(firstRecord)} 0001 0001 00000000 0004 c0000250`),
  ],
  [
    'a name that points forward',
    withRecords(1, `${pointerTo(firstRecord + 12)} 0001 0001 00000000 0004 c0000250`),
  ],
  ['more records announced than sent', withRecords(65_535, 'c00c 0001 0001 00000000 0004 c0000250')],
  ['half an address', withRecords(1, 'c00c 0001 0001 00000000 0004 c000')],
  ['an address of five bytes', withRecords(1, 'c00c 0001 0001 00000000 0005 c000025000')],
  ['a length beyond the end', withRecords(1, 'c00c 0001 0001 00000000 ffff c0000250')],
])('damaged: %s', (_, message) => {
  expect(readResponse(message, question)).toBeUndefined()
})

test('a truncated response may end within a record', () => {
  const message: Buffer = writeResponse([www], TRUNCATED_RESPONSE).subarray(0, -2)
  expect(readResponse(message, question)).toMatchObject({ isTruncated: true, records: [] })
})

test('only the first 100 records are read, within 16 KiB', () => {
  expect(readResponse(writePointerChains(), question)?.unread).toBe(2_901)
  const large: Answer = { ...www, type: 'NULL', data: Buffer.alloc(16_384) }
  expect(readResponse(writeResponse([www, large, www]), question)).toMatchObject({ records: [{}], unread: 2 })
})
