/** Makes or reads the certificate of the local HTTPS server that Icinga 2 calls. */

import { X509Certificate } from 'node:crypto'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { readFile } from '@lvs/host/files'
import { fix } from '@lvs/host/findings'
import { failure, type Outcome, runCommand, success } from '@lvs/host/probes'
import { startDeadline } from '@lvs/plugin/runner'
import { quote } from '@lvs/plugin/text'
import { certificateName, type ServeOptions } from '../options.ts'

/** The key and the certificate of the server, as PEM. */
export interface TlsIdentity {
  readonly key: Buffer
  readonly cert: Buffer
  /** Milliseconds since 1970. */
  readonly expires: number
}

/**
 * Reads the key and the certificate that the administrator provides.
 * Without them, it creates an ECDSA key, and the CA of Icinga signs it.
 */
export async function getIdentity(options: ServeOptions): Promise<Outcome<TlsIdentity>> {
  if (existsSync(options.cert)) return readIdentity(options.key, options.cert)
  const authority = readFile(join(options.icinga, 'ca/ca.key'), 65_536)
  if (!authority.ok) {
    const hint =
      authority.kind === 'missing'
        ? [
            fix('On a master, run', 'icinga2 api setup'),
            fix(`On other hosts, put a certificate in ${options.cert}: see lvs-checks serve --help`),
          ]
        : [fix('Run lvs-checks serve as the user of Icinga')]
    return { ...authority, hint }
  }
  const directory = mkdtempSync(join(options.folder, 'key-'))
  const [key = '', request = '', cert = ''] = ['key', 'csr', 'crt'].map(name => join(directory, name))
  using deadline = startDeadline(30, new AbortController().signal)
  const settings = { DataDir: options.icinga, RunAsUser: await askId('-un'), RunAsGroup: await askId('-gn') }
  async function askId(option: string) {
    const asked = await runCommand('id', [option], deadline)
    return asked.ok ? asked.value.stdout.trim() : ''
  }
  const steps = {
    openssl: [
      ...['req', '-new', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes'],
      ...['-subj', `/CN=${certificateName}`, '-keyout', key, '-out', request],
    ],
    icinga2: [
      ...['pki', 'sign-csr', '--csr', request, '--cert', cert],
      ...Object.entries(settings).flatMap(([name, value]) => ['-D', `Configuration.${name}=${value}`]),
    ],
  }
  try {
    for (const [program, argv] of Object.entries(steps)) {
      const ran = await runCommand(program, argv, deadline)
      if (!ran.ok) return ran
      const { exitCode, stdout, stderr } = ran.value
      if (exitCode !== 0) return failure('malformed', `${program} has failed: ${quote(stderr + stdout, 300)}`)
    }
    return readIdentity(key, cert)
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
}

/**
 * Reads the key and the certificate.
 * A bad certificate is a failure, because Icinga would report each check as UNKNOWN if it cannot trust the server.
 */
function readIdentity(keyPath: string, certPath: string): Outcome<TlsIdentity> {
  const [key, cert] = [readFile(keyPath, 65_536), readFile(certPath, 65_536)]
  if (!key.ok) return key
  if (!cert.ok) return cert
  const refuse = (reason: string) => failure('malformed', `${quote(certPath)} ${reason}`)
  try {
    const certificate = new X509Certificate(cert.value)
    const expires = certificate.validToDate.getTime()
    if (certificate.checkHost(certificateName) === undefined)
      return refuse(`is not for the name ${certificateName}`)
    return success({ key: key.value, cert: cert.value, expires })
  } catch {
    return refuse('is not a certificate')
  }
}
