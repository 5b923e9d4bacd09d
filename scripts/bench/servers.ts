import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { makeCertificates } from '../../test/support/certificates.ts'
import { startSite } from '../../test/support/http-server.ts'
import { behaviours, startTcp } from '../../test/support/tcp-server.ts'
import { keepOnLoopback, writeConfig, writeTable } from './cluster.ts'

/** The servers for the benchmark, in their own process: their work must not count. */
export interface Ports {
  readonly tcp: number
  readonly http: number
  readonly https: number
  /** The certificate of the authority for the HTTPS server, as a PEM file. */
  readonly authority: string
  /** The folder with the configurations and tables, named by the number of real servers: `40.conf`, `40.table`. */
  readonly clusters: string
}

function writeClusters(): string {
  const directory = mkdtempSync(join(tmpdir(), 'lvs-bench-'))
  for (const realServers of [40, 10_000]) {
    writeFileSync(join(directory, `${realServers}.conf`), writeConfig(realServers))
    writeFileSync(join(directory, `${realServers}.table`), writeTable(realServers))
  }
  writeFileSync(join(directory, 'director.conf'), keepOnLoopback(writeConfig(40)))
  return directory
}

if (import.meta.main) {
  const certificates = makeCertificates()
  const tcp = await startTcp(behaviours.banner)
  const http = await startSite()
  const https = await startSite({ tls: { identity: certificates.valid } })
  const clusters = writeClusters()
  const ports: Ports = {
    tcp: tcp.port,
    http: http.port,
    https: https.port,
    authority: certificates.authority.certFile,
    clusters,
  }
  process.stdout.write(`${JSON.stringify(ports)}\n`)
  // Ends when its parent does.
  process.stdin.resume().once('close', () => {
    certificates.remove()
    rmSync(clusters, { recursive: true })
    process.exit(0)
  })
}
