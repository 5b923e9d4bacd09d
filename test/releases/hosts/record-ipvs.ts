/** A cluster with IPVS and an old NRPE, in which one real server is slow. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { systemDirectory } from '../../../lib/host/state/state-directory.ts'
import { helperWorkerStateDirectory } from '../../../lib/host/system/privileged-helper.ts'
import { bootGuest } from '../../lab/machine/guest.ts'
import { perform } from '../../lab/runner/work.ts'
import { write } from '../../lab/topologies/lvs/cluster.ts'
import { type Cluster, pluginFolder, startCluster } from '../../lab/topologies/shape/cluster.ts'
import { saveSnapshot, setUpMonitoring } from '../../lab/topologies/shape/monitoring.ts'
import { loadShape } from '../../lab/topologies/shape/shape.ts'
import { scenesOfShapes } from '../../lab/traffic/scenes.ts'
import { until } from '../../support/until.ts'
import { siteFile } from '../stored/scene.ts'
import { copyFiles } from './copy-files.ts'
import { undeclared } from './scene.ts'

const shape: string = 'dr-handbook'

/** Debian only has NRPE 4. With NRPE 3, check_nrpe gets a whole answer with -3, and one of version 2 without it. */
const checkNrpe: string = `#!/bin/bash
if [ "\${!#}" = -3 ]; then set -- "\${@:1:$#-1}"; else set -- "$@" -2; fi
exec /run/check_nrpe "$@"
`

export async function recordIpvs(folder: string): Promise<void> {
  await using guest = await bootGuest()
  const cluster: Cluster = await startCluster(guest, await loadShape(shape))
  const { host } = cluster
  await setUpMonitoring(cluster)
  await host('monitor').shell(`cp ${pluginFolder}/check_nrpe /run
${write('/run/older', checkNrpe)}chmod +x /run/older
mount --bind /run/older ${pluginFolder}/check_nrpe`)
  await saveSnapshot(cluster, 'nrpe')
  const slowPages = scenesOfShapes[shape]?.find(({ name }) => name === 'slow pages')
  for (const step of slowPages?.steps ?? []) await perform(cluster, step)
  const findSlow = async (): Promise<string | undefined> => {
    const text: string = await saveSnapshot(cluster, 'nrpe')
    const counted: string = await host('lvs1').shell(
      `cat ${helperWorkerStateDirectory}/*/traffic-ipvs-[0-9]* || true`,
    )
    const hasLearnt: boolean = counted.match(/"usual"/g)?.length === 2
    return hasLearnt && text.includes('"lifetimes"') ? text : undefined
  }
  const look: string = await until('the slow server', findSlow, 300)
  await copyFiles(host('monitor'), [siteFile, systemDirectory], join(folder, 'ipvs-monitor'))
  writeFileSync(join(folder, 'ipvs-monitor/look.json'), look)
  await copyFiles(host('lvs1'), [helperWorkerStateDirectory], join(folder, 'ipvs-director'))
  await copyFiles(host('web2'), [helperWorkerStateDirectory], join(folder, 'real-server'))

  const { service, server } = undeclared
  await host('lvs1').shell(`ipvsadm -A -t ${service} -s rr; ipvsadm -a -t ${service} -r ${server} -g`)
  await saveSnapshot(cluster, 'nrpe')
  await copyFiles(
    host('lvs1'),
    [`${helperWorkerStateDirectory}/*/ipvs-entries`],
    join(folder, 'ipvs-director'),
  )
}
