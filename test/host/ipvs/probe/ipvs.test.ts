import { expect, test } from 'vitest'
import { readProcTable } from '../../../../lib/host/ipvs/probe/table.ts'
import { success } from '../../../../lib/host/probes/outcome.ts'

const titles = `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
`
const services = ['TCP  C000020A:0050 rr \n', 'FWM  00000001 rr \n', 'TCP  C000020A:01BB rr \n']
const whole = titles + services.join('')

/** Answers like the kernel if another network namespace uses IPVS: after a long piece, some services are missing. */
async function readFrom(inLongPieces: readonly string[]): Promise<{ found: unknown; pieces: unknown[] }> {
  const pieces: unknown[] = []
  const texts = [...inLongPieces]
  const found = await readProcTable(undefined, {
    readFile: (_, __, piece) => {
      pieces.push(piece)
      const isShort = piece !== undefined && piece <= Math.min(...services.map(({ length }) => length))
      return Promise.resolve(success(Buffer.from(isShort ? whole : (texts.shift() ?? whole))))
    },
  })
  return { found, pieces }
}

const all = { ok: true, value: { table: { services: { size: 3 } } } }

test('services that the kernel skips in long pieces are found in short ones', async () => {
  const { found, pieces } = await readFrom([titles + services[0]])
  expect(found).toMatchObject(all)
  expect(pieces).toHaveLength(3)
})

test('Linux 7.1 resizes the table of connections meanwhile: the IPVS table is still the same', async () => {
  const sizes = [256, 1024, 4096, 16_384]
  let readings = 0
  const readFile = async () =>
    success(Buffer.from(whole.replace('size=4096', `size=${sizes[readings++ % sizes.length]}`)))
  expect(await readProcTable(undefined, { readFile })).toMatchObject(all)
  expect(readings).toBe(2)
})

test('if nothing is skipped, the table is read twice', async () => {
  const { found, pieces } = await readFrom([whole])
  expect(found).toMatchObject(all)
  expect(pieces).toHaveLength(2)
})
