import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { type Cluster, write } from '../topologies/lvs/cluster.ts'

/** Connections of the monitoring host to one virtual server. */
export interface Bundle {
  readonly key: string
  readonly host: string
  readonly port: number
  readonly number: number
  /** They send nothing after the handshake, so IPVS has seen only two packets of each. */
  readonly isSilent?: true
}

const program = readFileSync(fileURLToPath(new URL('holding.ts', import.meta.url)), 'utf8')

export async function startHolding({ hosts: { m } }: Cluster): Promise<void> {
  await m.shell(`mkdir /run/holding
mkfifo /run/holding/todo /run/holding/done
${write('/run/holding/holding.mts', program)}/lab/node /run/holding/holding.mts </dev/null >/run/holding/log 2>&1 &`)
}

export async function endHolding({ hosts: { m } }: Cluster): Promise<void> {
  await m.shell('echo end >/run/holding/todo\nrm -r /run/holding')
}

const order = (line: string) => `echo '${line}' >/run/holding/todo\nread -r answer </run/holding/done\n`

export async function hold({ hosts: { m } }: Cluster, bundles: readonly Bundle[]): Promise<void> {
  const lines = bundles.map(({ host, port, number, isSilent }) =>
    order(`open ${host} ${port} ${number} ${isSilent ? 'silent' : 'begun'}`),
  )
  await m.shell(lines.join(''))
}

/** Uses all open connections. Returns how many were broken, by the key of their virtual server. */
export async function countBroken(
  { hosts: { m } }: Cluster,
  bundles: readonly Bundle[],
): Promise<Record<string, number>> {
  const broken: Record<string, number> = JSON.parse(await m.shell(`${order('finish')}echo "$answer"`))
  return Object.fromEntries(bundles.map(({ key, host, port }) => [key, broken[`${host} ${port}`] ?? -1]))
}
