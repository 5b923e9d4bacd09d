import { listPorts } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import type { NewServer } from './new-servers.ts'

/** The options of one call of check_lvs_realserver. */
export interface ServerCall {
  readonly method: NewServer['method']
  readonly vip: readonly string[]
  readonly port: readonly string[]
  readonly gateway: readonly string[]
}

/** Returns the calls that check the new services of one host. VIPs with the same ports share one. Only NAT needs no VIP. */
export function listServerCalls(servers: readonly NewServer[]): ServerCall[] {
  const uses = servers.flatMap(server => {
    const vips: readonly string[] = server.vips
    return (vips.length === 0 ? [[]] : vips.map(vip => [vip])).map(vip => ({ ...server, vip }))
  })
  const calls = groupAlike(uses, ({ method, vip, gateways }) => `${method} ${vip} ${gateways}`).map(same => {
    const [{ method, vip, gateways: gateway }] = same
    return { method, vip, port: listPorts(same.flatMap(({ ports }) => ports)), gateway }
  })
  return groupAlike(calls, ({ method, port, gateway }) => `${method} ${port} ${gateway}`)
    .map(same => ({ ...same[0], vip: same.flatMap(({ vip }) => vip) }))
    .filter(({ method, vip, port }) => vip.length > 0 || (method === 'NAT' && port.length > 0))
}

export function writeServerCall({ method, vip, port, gateway }: ServerCall): string {
  return [
    `check_lvs_realserver --method ${method}`,
    ...vip.map(each => `--vip ${each}`),
    ...port.map(each => `-p ${each}`),
    ...gateway.map(each => `--gateway ${each}`),
  ].join(' ')
}
