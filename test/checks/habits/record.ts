/**
 * `npm run record -- habits [NAME...]` starts and reloads the keepalived of the lab with each habit, or only with these.
 * It writes what keepalived has logged and built.
 */
import { writeFileSync } from 'node:fs'
import { readOptions } from '../../../scripts/options.ts'
import { bootGuest, type Guest } from '../../lab/machine/guest.ts'
import { certificate } from '../../lab/topologies/lvs/certificates.ts'
import { shell, startService, write } from '../../lab/topologies/lvs/cluster.ts'
import { makeLabHosts } from '../../lab/topologies/lvs/hosts.ts'
import { configFile } from '../../lab/topologies/lvs/network.ts'
import { applyHabit, harmless, mistakes } from './habits.ts'
import { type Recording, readRecordings, recordingsFile } from './recordings.ts'

/** A BACKUP needs four seconds to become MASTER. */
const play: string = `: >/var/log/messages
keepalived
for _ in 1 2 3 4 5 6; do sleep 1; ! grep -q 'Entering MASTER' /var/log/messages || break; done
sleep 1
kill -HUP $(cat /run/keepalived.pid)
sleep 1
`
const stop: string = 'kill $(cat /run/keepalived.pid)\nwhile [ -e /run/keepalived.pid ]; do sleep 0.2; done\n'

/** Each log has these lines. */
const routine: RegExp =
  /: (?:Running on|Command line|NOTICE|Activating|TCP connection to|Starting \w+ child|Configuration file)/

async function record(guest: Guest, config: string): Promise<Recording> {
  await shell(guest, 'd1', write(configFile, config) + play)
  const log: string = await shell(guest, 'd1', 'cat /var/log/messages')
  const table: string = await shell(guest, 'd1', 'cat /proc/net/ip_vs')
  const addresses: string = await shell(guest, 'd1', 'ip address')
  await shell(guest, 'd1', stop)
  const lines: string[] = log.split('\n').flatMap(line => /Keepalived.*/.exec(line)?.[0] ?? [])
  return {
    log: lines.filter(line => !routine.test(line)).map(line => line.replace(/\[\d+\]/, '')),
    table,
    hasVip: addresses.includes(' 192.0.2.10/'),
  }
}

const { positionals: chosen } = readOptions('npm run record -- habits [NAME...]', {}, Infinity)
await using guest = await bootGuest()
await makeLabHosts(guest)
for (const server of ['r1', 'r2'])
  await shell(guest, server, `${write('/run/tls.pem', certificate(90))}${startService()}`)
const before = readRecordings()
const recordings: Record<string, Recording | undefined> = {}
for (const [name, habit] of Object.entries({ ...harmless, ...mistakes })) {
  const isChosen: boolean = chosen.length === 0 || chosen.includes(name)
  if (isChosen) console.log(name)
  recordings[name] = isChosen ? await record(guest, applyHabit(habit)) : before[name]
}
writeFileSync(recordingsFile, `${JSON.stringify(recordings, undefined, 1)}\n`)
