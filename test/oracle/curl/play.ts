/** Plays cases with curl and with the check. It needs a network and mounts of its own, and works in the current directory. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { domainToASCII } from 'node:url'
import { runProgram, usualPath } from '../../support/binary.ts'
import { startVipService } from '../../support/vip-service.ts'
import { writeCertificates } from './certificates.ts'
import { type Difference, findDifferences, type Observation } from './compare.ts'
import { runCurl } from './curl.ts'
import type { Case } from './generate.ts'
import { files, sendsRequest, variables } from './options.ts'
import type { Arrival, RawServer } from './raw-server.ts'
import { addressesOf, siteNames, vip6 } from './sites.ts'
import { findFailure } from './verdict.ts'

/** The root certificate of the system is that of the oracle. A time zone other than GMT shows wrong dates. */
const environment = { SSL_CERT_FILE: 'root.pem', SSL_CERT_DIR: 'no-roots', TZ: 'Asia/Shanghai' }

export function prepare(): void {
  writeCertificates()
  for (const [name, text] of Object.entries(files)) writeFileSync(name, `${text}\n`, { mode: 0o600 })
  mkdirSync('no-roots')
  writeFileSync('hosts', '')
  execFileSync('mount', ['--bind', 'hosts', '/etc/hosts'], { env: { PATH: usualPath } })
  Object.assign(process.env, environment)
}

export interface Played {
  readonly differences: readonly Difference[]
  readonly isSuccess: boolean
  readonly curlWords: readonly string[]
  /** The requests of curl. */
  readonly arrivals: readonly Arrival[]
}

/** `binary` is the path of check_vip_service. Without it, the check runs in this process. */
export async function play(given: Case, raw: RawServer, binary?: string): Promise<Played> {
  writeHosts(given)
  if ('config' in given.options) writeConfig(given)
  raw.responses = given.responses
  const { words, ...curl } = await observeCurl(given, raw)
  const { exitCode, stdout } = binary
    ? await runProgram([binary, ...given.argv], { cwd: process.cwd(), env: { ...environment, ...variables } })
    : await startVipService(given.argv, variables)
  const failure = isOk(exitCode, stdout, given) ? undefined : stdout.replace(/\s+/g, ' ')
  const differences = findDifferences(given, curl, { arrivals: raw.takeArrivals(), failure })
  return { differences, isSuccess: failure === undefined, curlWords: words, arrivals: curl.arrivals }
}

function isOk(exitCode: number | null, stdout: string, { options }: Case): boolean {
  return options.output === 'prometheus' ? /^lvs_check_state\{.*\} 0$/m.test(stdout) : exitCode === 0
}

/** curl asks the VIP and each real server once. Its request to the VIP stands for all of --connections. */
async function observeCurl(given: Case, raw: RawServer): Promise<Observation & { words: readonly string[] }> {
  const { options, address, server } = given
  const transfer = await runCurl(given, address)
  const once: Arrival[] = raw.takeArrivals()
  const arrivals = Array.from({ length: Number(options.connections ?? 1) }, () => once).flat()
  let failure = await findFailure(given, transfer, raw)
  if ('realserver' in options || 'config' in options) {
    const direct = await runCurl(given, addressesOf(server).realServer)
    arrivals.push(...raw.takeArrivals())
    failure ??= await findFailure(given, direct, raw)
  }
  return { arrivals: sendsRequest(given.mode, options) ? arrivals : [], failure, words: transfer.words }
}

/** With -I, the names lead to another site, so a client that leaves the VIP is noticed. */
function writeHosts({ server, host, address, isResolved, options }: Case): void {
  const { vip, elsewhere } = addressesOf(server)
  const own = 'use-ipv4' in options || 'use-ipv6' in options ? [vip6, vip] : [address]
  const lines = siteNames.flatMap(name => {
    const isOwn = isResolved && domainToASCII(host).startsWith(name)
    return (isOwn ? own : [elsewhere]).map(each => `${each} ${name} ${name}.\n`)
  })
  writeFileSync('hosts', lines.join(''))
}

function writeConfig({ server, address, listener: { port } }: Case): void {
  const realServer = `real_server ${addressesOf(server).realServer} ${port} {\n  }`
  writeFileSync(
    'keepalived.conf',
    `virtual_server ${address} ${port} {\n  protocol TCP\n  ${realServer}\n}\n`,
  )
}
