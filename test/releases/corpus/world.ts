/** The hosts, servers and files that the corpus talks about. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { makeIdentity } from '../../support/certificate.ts'
import { type Host, hideLoad } from '../../support/hosts/host.ts'
import { makeHost } from '../../support/hosts/namespaces.ts'
import { connect, isBound } from '../../support/lan.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'
import { until } from '../../support/until.ts'
import type { Entry, Played } from './corpus.ts'

/**
 * Plays entries on a host that is a director and a real server itself, and that monitors a second one.
 * @param program the path of a built lvs-checks. Default: the sources of this version, all in one process
 */
export async function playCorpus(entries: readonly Entry[], program?: string): Promise<Played[]> {
  using folder = makeDirectory()
  await using near = await makeHost('lvs1')
  await using far = await makeHost('far')
  writeFiles(folder)
  await connect(near, far, 'eth0')
  await Promise.all([setUpNear(near, folder.path), setUpFar(far, folder.path)])
  folder.write('entries.json', JSON.stringify(entries))
  const { stdout, stderr, exitCode } = await near.run(
    [...nodeWords('play.ts', folder.path), ...(program ? [program] : [])],
    {
      env: {
        HOME: folder.path,
        SHOP_AUTH: 'monitor:s3cret',
      },
      seconds: program === undefined ? 300 : 3_600,
    },
  )
  if (exitCode !== 0) throw new Error(`the corpus was not played: ${stdout}${stderr}`)
  return JSON.parse(readFileSync(join(folder.path, 'played.json'), 'utf8'))
}

function nodeWords(script: string, folder: string): string[] {
  return [process.execPath, join(import.meta.dirname, script), folder]
}

function writeFiles({ path, write }: TemporaryDirectory): void {
  cpSync(join(import.meta.dirname, '../../fixtures/corpus/files'), path, { recursive: true })
  const issuer = makeIdentity({ name: 'Shop CA', from: -400, until: 400, isAuthority: true })
  write('ca.pem', issuer.cert)
  const names = ['www.example.com', '192.0.2.11']
  for (const [file, until] of Object.entries({ valid: 200, expiring: 10.5, expired: -2 })) {
    const { cert, key } = makeIdentity({ name: 'www.example.com', names, from: -30, until, issuer })
    write(`${file}.pem`, cert)
    write(`${file}.key`, key, 0o600)
  }
  for (const file of ['auth.txt', 'login']) write(file, 'monitor:s3cret\n', 0o600)
}

async function setUpNear(host: Host, folder: string): Promise<void> {
  await hideLoad(host)
  await host.shell(`mount --bind ${folder}/hosts /etc/hosts
    sysctl -qw net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2 net.ipv6.conf.eth0.accept_dad=0
    ip address add 192.0.2.2/24 dev eth0
    ip address add 2001:db8::2/64 dev eth0 nodad
    ip address add 192.0.2.8/32 dev lo
    ip link set eth0 up
    ip route add default via 192.0.2.3
    install -m 600 ${folder}/running.conf /etc/keepalived/keepalived.conf
    keepalived`)
  await until('the VIP of lvs1', async () => (await isBound(host, '192.0.2.9')) || undefined, 60)
}

async function setUpFar(host: Host, folder: string): Promise<void> {
  await host.shell(`sysctl -qw net.ipv6.conf.eth0.accept_dad=0
    for last in 3 4 10 11 12 13 21 22; do ip address add 192.0.2.$last/24 dev eth0; done
    ip address add 2001:db8::10/64 dev eth0 nodad
    ip link set dev eth0 address 02:00:00:00:00:03 up`)
  const [program = '', ...words] = [...host.enter, ...nodeWords('servers.ts', folder)]
  const servers = spawn(program, words, { stdio: ['ignore', 'pipe', 'inherit'] })
  await once(servers.stdout, 'readable')
}
