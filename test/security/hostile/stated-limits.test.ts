import { deflateSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { readSiteFile } from '../../../lib/cluster/load/file/read-cluster.ts'
import { readDescription } from '../../../lib/cluster/wire/description/read.ts'
import { readAnswer } from '../../../lib/cluster/wire/read-answer.ts'
import { readConfigFiles } from '../../../lib/host/keepalived-conf/probe/config-files.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { describeConfig, repack, unpack } from '../../cluster/description/support.ts'
import { within } from '../../support/deadline.ts'
import { say, startTcp } from '../../support/tcp-server.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { runVipService } from '../../support/vip-service.ts'

/** The limits of docs/reference/limits.md. */

const description: string = describeConfig(
  'virtual_server 10.0.0.0 80 {\nreal_server 192.0.2.21 80 {\n}\n}\n',
)
const model: string = unpack(description)
const isDescription = (text: string): boolean => readDescription(repack(description, text))?.ok === true

async function withFile(text: string, read: (path: string) => Promise<boolean>): Promise<boolean> {
  using folder = makeDirectory()
  return await read(folder.write('file', text))
}

async function acceptsHeaders(headers: string, connections: number): Promise<boolean> {
  await using server = await startTcp(socket =>
    socket.once('data', () => say(`HTTP/1.1 200 \r\n${headers}\r\n`)(socket)),
  )
  const words = `-H ${server.host} -p ${server.port} --no-body --connections ${connections}`
  return (await runVipService(words.split(' '))).exitCode === 0
}
const withLines = (connections: number) => (lines: number) =>
  acceptsHeaders('a: b\r\n'.repeat(lines), connections)
/** Names and values count. */
const withBytes = (connections: number) => (bytes: number) =>
  acceptsHeaders(`a: ${'b'.repeat(bytes - 1)}\r\n`, connections)

test.each<[string, number, (amount: number) => boolean | Promise<boolean>]>([
  [
    'bytes of keepalived.conf',
    16 * 1024 * 1024,
    bytes =>
      withFile(
        '#'.repeat(bytes),
        async path => (await within(60, async deadline => readConfigFiles(path, 'a', deadline, '2.2.7'))).ok,
      ),
  ],
  [
    'bytes of a site file',
    4_000_000,
    bytes => withFile('#'.repeat(bytes), path => readSiteFile(path, realProbes).then(Boolean, () => false)),
  ],
  ['header lines', 400, withLines(1)],
  ['header bytes', 65_536, withBytes(1)],
  ['header lines with 51 connections', 100, withLines(51)],
  ['header bytes with 51 connections', 16_384, withBytes(51)],
  ['connections with all header lines', 50, connections => withLines(connections)(101)],
  [
    'bytes from an agent or another program',
    1_000_000,
    async bytes => {
      const run = await within(60, deadline =>
        realProbes.command('head', ['-c', `${bytes}`, '/dev/zero'], deadline),
      )
      return run.ok && !run.value.cut
    },
  ],
  [
    'bytes of an unpacked answer',
    2_000_000,
    bytes => {
      const packed = deflateSync('{"began":0,"ended":0,"reports":[]}'.padEnd(bytes)).toString('base64')
      return readAnswer(JSON.stringify({ packed })) !== undefined
    },
  ],
  ['bytes of an unpacked description', 8_000_000, bytes => isDescription(model.padEnd(bytes))],
  [
    'objects of a description',
    200_000,
    objects => {
      const more: number = objects - (model.match(/[[{]/g)?.length ?? 0)
      return isDescription(model.replace('"name":', `"later":"${'{'.repeat(more)}","name":`))
    },
  ],
  [
    'services of a description',
    20_000,
    services =>
      isDescription(
        model.replace('"last":"10.0.0.0"', `"last":"10.0.${(services - 1) >> 8}.${(services - 1) % 256}"`),
      ),
  ],
])('%s: at most %i', async (_, max, accepts) => {
  expect([await accepts(max), await accepts(max + 1)]).toEqual([true, false])
})
