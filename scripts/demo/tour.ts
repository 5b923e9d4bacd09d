/** What the demo shows. It must fit on two screens: 100 lines of 100 columns, with the lines of npm. */

import { exitCodes } from '../../lib/plugin/result/state.ts'
import { addresses, startCluster } from './servers.ts'
import { endCleanly, showCheck, showHeading, showReplay, showWhole } from './show.ts'

export async function showTour(): Promise<void> {
  endCleanly()
  await showLive()
  await showRecorded()
  showHeading('4. Recorded on a larger cluster: status runs all checks, and names the cause and its fix.')
  await showWhole('dist/lvs-checks status --from test/fixtures/status/web1-down.json')
  showHeading('Your own cluster: install the program on its hosts (docs/guide.md), then name its directors.')
  console.log('  npm start -- status lb1 lb2 --ssh')
}

async function showLive(): Promise<void> {
  using cluster = await startCluster()
  const { director, vip, web1, web2 } = addresses
  const { port } = cluster
  console.log(`Small servers on this machine play a cluster. Clients connect to its virtual IP (VIP), ${vip}.
The director ${director} passes them on to the real servers web1 (${web1}) and web2 (${web2}).
Each check prints a line for Nagios: the state, the reason, and performance data after the |.`)

  showHeading('1. Live: all servers work.')
  const canPing: boolean = (await showCheck(`dist/check_vip_ping ${vip} -p 2`)) !== exitCodes.UNKNOWN
  if (canPing) await showCheck(`dist/check_lvs_director -H ${director} -p ${port}`)
  else {
    console.log('ping does not work on this machine, so the next checks do without it.')
    await showReplay('check_lvs_director --no-log --no-ping', 'a healthy director')
  }
  const realServer = `dist/check_lvs_realserver -H ${web1} -p ${port} -u / --packets ${canPing ? 2 : 0}`
  const service = `dist/check_vip_service ${vip} -p ${port} --realserver ${web1} --realserver ${web2}`
  await showCheck(realServer)
  await showCheck(service)

  showHeading('2. Live: the demo stops web1.')
  cluster.stopWeb1()
  await showCheck(realServer)
  await showCheck(service)
}

async function showRecorded(): Promise<void> {
  showHeading('3. Recorded, because IPVS and ARP need a real cluster: each check first healthy, then broken.')
  for (const scene of ['running', 'server-failed']) {
    const directory = `test/fixtures/drift/${scene}`
    const files = `-f ${directory}/keepalived.conf --table ${directory}/list.txt`
    await showCheck(`dist/check_ipvs_drift --virtual-server 10.99.0.100:80 ${files}`)
  }
  for (const title of ['a VIP with one owner', 'two directors answer ARP'])
    await showReplay('check_vip_conflict 192.0.2.10', title)
}
