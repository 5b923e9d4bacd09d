import { join } from 'node:path'
import { type Certificates, makeCertificates } from '../../support/certificates.ts'
import { startSite } from '../../support/http-server.ts'
import type { RunningServer } from '../../support/servers.ts'
import { type Behaviour, behaviours, findRefusingPort, startTcp } from '../../support/tcp-server.ts'

/** Starts the server of a case. */
type Start = (certificates: Certificates) => Promise<Pick<RunningServer, 'port' | 'close'>>

const site = (name?: 'valid' | 'expiring' | 'expired' | 'notYetValid' | 'wrongName' | 'selfSigned'): Start =>
  name === undefined
    ? () => startSite()
    : certificates => startSite({ tls: { identity: certificates[name] } })

const tcp =
  (behaviour: Behaviour): Start =>
  () =>
    startTcp(behaviour)

const tls =
  (name: 'valid' | 'expiring' | 'expired' | 'selfSigned', behaviour: Behaviour): Start =>
  certificates =>
    startTcp(behaviour, { tls: { identity: certificates[name] } })

const nobody = { close: async () => undefined }

/** The servers of the cases, by the names in the cases and in docs/reference/peers.md. */
const starts = {
  nobody: async () => ({ port: 0, ...nobody }),
  refusing: async () => ({ port: await findRefusingPort(), ...nobody }),
  web: site(),
  'web on ::1': () => startSite({ host: '::1' }),
  https: site('valid'),
  'https, expires in 5 days': site('expiring'),
  'https, expired': site('expired'),
  'https, not yet valid': site('notYetValid'),
  'https, other name': site('wrongName'),
  'https, self-signed': site('selfSigned'),
  'https, client certificate': ({ valid, authority }) =>
    startSite({ tls: { identity: valid, clientAuthority: authority } }),
  'https on port 28443, client certificate': ({ valid, authority }) =>
    startSite({ port: 28_443, tls: { identity: valid, clientAuthority: authority } }),
  'https, TLS 1.2': ({ valid }) => startSite({ tls: { identity: valid, maxVersion: 'TLSv1.2' } }),
  mail: tcp(behaviours.smtp),
  'mail on ::1': () => startTcp(behaviours.smtp, { host: '::1' }),
  'mail, TLS': tls('valid', behaviours.smtp),
  'mail, TLS, expires in 5 days': tls('expiring', behaviours.smtp),
  'mail, TLS, expired': tls('expired', behaviours.smtp),
  'mail, TLS, self-signed': tls('selfSigned', behaviours.smtp),
  echo: tcp(behaviours.echo),
  silent: tcp(behaviours.silent),
  'closes at once': tcp(behaviours.closesAtOnce),
  'resets at once': tcp(behaviours.resets),
  'slow banner': tcp(behaviours.slowBanner),
  'banner with a pipe': tcp(behaviours.bannerWithPipe),
  'banner with NUL': tcp(behaviours.bannerWithNul),
  'banner not UTF-8': tcp(behaviours.bannerNotUtf8),
  'banner with markup': tcp(behaviours.bannerWithMarkup),
  'banner of 10 MB': tcp(behaviours.bannerTooLong),
  'never stops talking': tcp(behaviours.endless),
} as const satisfies Record<string, Start>

const iniFile = join(import.meta.dirname, '../../fixtures/plugins.ini')

export type SceneName = keyof typeof starts

/** The running servers. The first case that needs a server starts it. */
export interface Stage extends AsyncDisposable {
  /** Replaces the names in braces. */
  fill(scene: SceneName, word: string): Promise<string>
  /** The environment in which programs trust the authority of the test certificates. */
  readonly env: Readonly<Record<string, string>>
}

export function openStage(): Stage {
  const certificates = makeCertificates()
  const running = new Map<SceneName, ReturnType<Start>>()
  const find = (scene: SceneName) => {
    const server = running.get(scene) ?? starts[scene](certificates)
    running.set(scene, server)
    return server
  }
  const { authority, client } = certificates
  return {
    fill: async (scene, word) => {
      const { port } = await find(scene)
      return word
        .replace('{port}', String(port))
        .replace('{plugins.ini}', iniFile)
        .replace('{ca.crt}', authority.certFile)
        .replace('{client.crt}', client.certFile)
        .replace('{client.key}', client.keyFile)
    },
    env: { SSL_CERT_FILE: authority.certFile },
    [Symbol.asyncDispose]: async () => {
      for (const server of running.values()) await (await server).close()
      certificates.remove()
    },
  }
}
