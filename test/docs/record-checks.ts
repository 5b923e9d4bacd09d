/** `npm run record -- checks`: runs the examples of docs/checks/ on a cluster with direct routing, and saves their facts. */

import { splitWords } from '../../lib/plugin/text/shell-word.ts'
import {
  examplesOfParts,
  nameRun,
  type Run,
  runsFile,
  type Scene,
} from '../../scripts/generate/check-pages/examples.ts'
import { readOptions } from '../../scripts/options.ts'
import { buildGuest } from '../lab/machine/build.ts'
import { bootGuest } from '../lab/machine/guest.ts'
import { judgeAgain } from '../lab/runner/answers.ts'
import type { Answer } from '../lab/runner/recordings.ts'
import { writeTexts } from '../lab/runner/snapshot-files.ts'
import { pause } from '../lab/runner/work.ts'
import { certificate, trusted } from '../lab/topologies/lvs/certificates.ts'
import { write } from '../lab/topologies/lvs/cluster.ts'
import { configFile } from '../lab/topologies/lvs/network.ts'
import { type Cluster, readConfig } from '../lab/topologies/shape/cluster.ts'
import { allowLogins } from '../lab/topologies/shape/monitoring.ts'
import { director, loadShape, realServer, type Shape } from '../lab/topologies/shape/shape.ts'
import { startHealthy } from '../lab/topologies/shape/topology.ts'
import { stayOffline } from '../support/offline.ts'

/** Scripts by the name of their host. */
type Scripts = Partial<Record<Run['host'], string>>

const useCertificate = (days: number): string =>
  `${write('/run/tls.pem', certificate(days))}kill -HUP $(cat /run/service.pid)`
const stopKeepalived: string = 'kill $(cat /run/keepalived.pid)'
const forgetNeighbours: string = 'ip neigh flush all'

/** The scenes are played in this order. Without a repair, the fault stays for the later ones. */
const plays: Partial<Record<Scene, { readonly cause?: Scripts; readonly repair?: Scripts }>> = {
  healthy: {},
  certificate: { cause: { web2: useCertificate(20.5) }, repair: { web2: useCertificate(90) } },
  'vip-removed': { cause: { web1: 'ifconfig lo:0 down' }, repair: { web1: 'lvs_real start' } },
  'service-stopped': {
    cause: { web2: 'kill $(cat /run/service.pid)' },
    repair: { web2: '. /run/start-service' },
  },
  'answers-arp': {
    cause: { web2: 'lvs_real stop; ip address add 192.0.2.10/32 dev lo' },
    repair: { web2: 'ip address del 192.0.2.10/32 dev lo; lvs_real start', monitor: forgetNeighbours },
  },
  'split-brain': {
    cause: { lvs2: 'iptables -A INPUT -p 112 -j DROP' },
    repair: { lvs2: 'iptables -F INPUT' },
  },
  'master-stopped': { cause: { lvs1: stopKeepalived } },
  'both-stopped': { cause: { lvs2: stopKeepalived, monitor: forgetNeighbours } },
  typo: { cause: { lvs1: `sed -i '1,25s/lb_kind DR/lb_kind dr/' ${configFile}` } },
}

/** The cluster of the handbook, with a second virtual server for HTTPS. */
async function makeShape(): Promise<Shape> {
  const shape: Shape = await loadShape('dr-handbook')
  const standby: string = readConfig(shape, 'lvs2')
  const https: string = `\n${standby.slice(standby.indexOf('virtual_server')).replaceAll(' 80 ', ' 443 ')}`
  const setup: string = `cat >>${configFile} <<'END'\n${https}END\n${write('/var/tmp/lvs2.conf', standby + https)}`
  const web = { setup: 'lvs_real start', ports: [80, 443] }
  const hosts = {
    ...shape.hosts,
    lvs1: director('192.0.2.2', { setup }),
    lvs2: director('192.0.2.3', { setup }),
    web1: realServer('192.0.2.21', web),
    web2: realServer('192.0.2.22', web),
  }
  return { ...shape, hosts }
}

/** Runs a command as it is printed, until it has the state of the example. */
async function record(cluster: Cluster, command: string, { host, state }: Run): Promise<Answer> {
  const words: string[] = splitWords(command)
  for (let attempt = 0; attempt < 15; attempt++) {
    const { stdout } = await cluster
      .host(host)
      .run([...words, '--output', 'json', '-vvv'], { user: 'nobody' })
    const { finding, facts } = JSON.parse(stdout)
    const answer: Answer = { by: `${host}: ${command}`, host, user: 'nobody', words, finding, facts }
    console.log(`${answer.by}\n${(await judgeAgain(answer)).text}`)
    if (finding.state === state) return answer
    await pause(3)
  }
  throw new Error(`${command} is not ${state} on ${host}`)
}

/** Runs the scripts, and waits until keepalived has noticed their effect. */
async function act(cluster: Cluster, scripts: Scripts = {}): Promise<void> {
  for (const [host, script] of Object.entries(scripts)) await cluster.host(host).shell(script)
  await pause(12)
}

readOptions('npm run record -- checks', {})
await buildGuest(console.log)
stayOffline()
await using guest = await bootGuest()
const cluster: Cluster = await startHealthy(guest, await makeShape())
await cluster.shell(
  'monitor',
  `mkdir -p /etc/ssl/certs\n${write('/etc/ssl/certs/ca-certificates.crt', trusted)}`,
)
await allowLogins(cluster)
const texts = new Map<string, string>()
for (const [scene, { cause, repair }] of Object.entries(plays)) {
  await act(cluster, cause)
  for (const { command, runs } of examplesOfParts)
    for (const run of runs.filter(each => each.scene === scene))
      texts.set(nameRun(command, run), JSON.stringify(await record(cluster, command, run)))
  if (repair !== undefined) await act(cluster, repair)
}
writeTexts(runsFile, texts)
console.log('To renew the pages, run: npm run generate')
