/** The monitoring host of a shape. It asks the directors with the restricted key, which has the privileged helper. */
import { readFileSync } from 'node:fs'
import { allowLogins, useCheapKeyExchange } from '../../../support/booted-ssh.ts'
import type { BootedHost } from '../../../support/hosts/systemd.ts'
import { type Predicted, parsePredictions } from '../../runner/predictions.ts'
import type { Setup } from '../../runner/recordings.ts'
import { perform } from '../../runner/work.ts'
import type { Cluster } from './cluster.ts'
import { monitor } from './shape.ts'

const siteFile: string = '/etc/lvs-checks/shop.yaml'
/** With enough time for a busy machine. */
const options: string = `--site ${siteFile} -t 50`

export async function setUpMonitoring(cluster: Cluster): Promise<Setup> {
  const host: BootedHost = cluster.host(monitor)
  useCheapKeyExchange(host)
  await allowLogins(
    host,
    cluster.directors.map(name => cluster.host(name)),
  )
  await host.shell('SYSTEMCTL_SKIP_SYSV=1 systemctl enable -q --now nagios4')
  const words: string[] = ['lvs-checks', 'setup', ...cluster.directors, '--cluster', 'shop', '--yes']
  const { exitCode, stdout, stderr } = await host.run(words, { env: { HOME: '/root' } })
  // `status` runs the same checks, and the scenes need the processor.
  const text: string = await host
    .shell(`systemctl stop nagios4 'lvs-checks@*'; cat ${siteFile}`)
    .catch(() => Promise.reject(new Error(`the setup has failed:\n${stdout}${stderr}`)))
  await perform(cluster, cluster.shape.credentials?.work)
  return { run: { exitCode, output: stdout + stderr }, siteFile: text }
}

/** The text of `status --save`. */
export async function takeSnapshot(cluster: Cluster): Promise<string> {
  const host: BootedHost = cluster.host(monitor)
  await host.shell(
    `rm -f /run/look.json; lvs-checks status ${options} --save /run/look.json || [ -s /run/look.json ]`,
  )
  return readFileSync(host.path('/run/look.json'), 'utf8')
}

export async function askAboutStop(cluster: Cluster, subject: string): Promise<Predicted> {
  const script: string = `lvs-checks what-if ${options} --stop '${subject}' --output json || true`
  const output: string = await cluster.host(monitor).shell(script)
  const [predicted] = parsePredictions(output)
  if (predicted === undefined) throw new Error(`what-if has no answer: ${output}`)
  return predicted
}
