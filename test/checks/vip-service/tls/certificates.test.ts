import { connect } from 'node:net'
import { afterAll, expect, test } from 'vitest'
import { startBalancer } from '../../../support/balancer.ts'
import { makeCertificates } from '../../../support/certificates.ts'
import { startSite } from '../../../support/http-server.ts'
import { runVipService } from '../../../support/vip-service.ts'

const certificates = makeCertificates()
afterAll(() => certificates.remove())
const options = ['-H', 'localhost', '-C', '30,14', '--ca-cert', certificates.authority.certFile]

test.each([
  ['only the certificate', []],
  ['the page too', ['--continue-after-certificate']],
  ['a certificate that is not verified', ['--no-verify']],
])('one of two real servers has an expired certificate, whichever the VIP leads to: %s', async (_, more) => {
  await using renewed = await startSite({ tls: { identity: certificates.valid } })
  await using forgotten = await startSite({ tls: { identity: certificates.expired } })
  const realServers = [renewed, forgotten].flatMap(({ port }) => ['--realserver', `127.0.0.1:${port}`])
  for (const { port } of [renewed, forgotten]) {
    const run = await runVipService([...options, ...more, '-I', '127.0.0.1', '-p', `${port}`, ...realServers])
    expect(run.sentence).toBe(
      `127.0.0.1:${forgotten.port} still has a certificate that expired 2 days ago, but 127.0.0.1:${renewed.port} has a valid one`,
    )
    expect(run.exitCode).toBe(2)
  }
})

test.each([
  ['only the certificate', []],
  ['the page too', ['--continue-after-certificate']],
])('nobody has named the real servers, and one of two has an expired certificate: %s', async (_, more) => {
  await using renewed = await startSite({ tls: { identity: certificates.valid } })
  await using forgotten = await startSite({ tls: { identity: certificates.expired } })
  const backends = [renewed, forgotten].map(({ port }) => ({ host: '127.0.0.1', port }))
  await using vip = await startBalancer(backends)
  // Each run begins at another real server.
  for (const _run of [1, 2]) {
    const run = await runVipService([...options, ...more, '-I', '127.0.0.1', '-p', `${vip.port}`])
    expect(run.sentence).toBe(`127.0.0.1:${vip.port}: 1 of 2 certificates expired 2 days ago`)
    expect(run.exitCode).toBe(2)
    await fetchOnce(vip.port)
  }
})

test('one of two real servers has forgotten its TLS settings', async () => {
  await using secure = await startSite({ tls: { identity: certificates.valid } })
  await using plain = await startSite()
  const backends = [secure, plain].map(({ port }) => ({ host: '127.0.0.1', port }))
  await using vip = await startBalancer(backends)
  const run = await runVipService([...options, '-I', '127.0.0.1', '-p', `${vip.port}`])
  expect(run.sentence).toContain('2 of 4 connections failed')
  expect(run.exitCode).toBe(2)
})

test('all real servers have the same certificate', async () => {
  await using one = await startSite({ tls: { identity: certificates.valid } })
  const run = await runVipService([...options, '-I', '127.0.0.1', '-p', `${one.port}`])
  expect(run.exitCode).toBe(0)
  expect(run.sentence).toContain('expires in')
})

function fetchOnce(port: number): Promise<void> {
  return new Promise(resolve => {
    const socket = connect(port, '127.0.0.1', () => socket.end())
    socket.resume().once('close', () => resolve())
  })
}
