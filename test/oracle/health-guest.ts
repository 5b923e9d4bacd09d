/** Runs in a guest with IPVS. Starts all servers of the table and keepalived, and prints the names of those that pass. */

import { execFileSync, spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { healthServers, timeoutSeconds, writeVirtualServer } from './health-servers.ts'

async function main(): Promise<void> {
  const servers = await Promise.all(
    Object.entries(healthServers).map(async ([name, entry]) => ({
      name,
      entry,
      server: await entry.start(),
    })),
  )
  writeFileSync(
    '/run/health.conf',
    servers.map(({ entry, server }) => writeVirtualServer(entry, server.port)).join(''),
  )
  const keepalived = spawn('keepalived', ['--dont-fork', '--check', '-f', '/run/health.conf'], {
    stdio: 'ignore',
  })
  // A second connection shows that keepalived has judged the first one. The pause lets it finish the second, too.
  while (servers.some(({ server }) => server.connections < 2)) await setTimeout(200)
  await setTimeout(2_000 * timeoutSeconds)
  const table = execFileSync('ipvsadm', ['-Sn'], { encoding: 'utf8' })
  const passing = servers.filter(({ server }) => table.includes(`-r ${server.endpoint} `))
  console.log(JSON.stringify(passing.map(({ name }) => name)))
  keepalived.kill()
  process.exit()
}

void main()
