import { createPrivateKey, X509Certificate } from 'node:crypto'
import { expect, test } from 'vitest'
import type { ServiceOptions } from '../../../lib/checks/shared/requests/options.ts'
import { readTlsFiles } from '../../../lib/checks/shared/requests/tls/gather.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { makeIdentity } from '../../support/certificate.ts'
import { deafProbes } from '../../support/probes.ts'

const { cert, key } = makeIdentity({ name: 'monitoring', from: -1, until: 1 })
const both = `${cert.trim()}\n${key}`

test.each<[string, string | Buffer]>([
  ['UTF-16', Buffer.from(`\ufeff${both}`, 'utf16le')],
  ['an indentation', both.replace(/^/gm, '  ')],
  ['empty lines', both.replaceAll('\n', '\r\n\r\n')],
  ['no line break between its parts', cert.trim() + key],
])('OpenSSL reads a PEM file with %s', async (_, saved) => {
  const probes = { ...deafProbes, readFile: async () => success(Buffer.from(saved)) }
  const files = await readTlsFiles({ 'client-cert': 'a.pem' } as ServiceOptions, probes)
  const text: string = (files.ok && files.value.certificate) || ''
  expect(new X509Certificate(text).checkPrivateKey(createPrivateKey(text))).toBe(true)
})
