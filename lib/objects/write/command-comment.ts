/** Writes the comment above a generated command of Nagios or Icinga 2. */
import type { AnyMode, Check } from '@lvs/checks/runtime'

const ownHost: string =
  'It only reads the host that runs it: a service of another host needs NRPE or an agent'
export const loadLimit: string = 'It only judges the load with -w or -c'

/** What a command leaves out of the summary of its check, unless the service adds options. */
const limits: Readonly<Record<string, string>> = {
  check_lvs_cluster: 'Without --site or the names of the directors, it only checks the host that runs it',
  check_keepalived_config: ownHost,
  check_ipvs_drift: ownHost,
  check_lvs_director: ownHost,
  check_lvs_realserver: `${ownHost}. ${loadLimit}`,
  check_vip_conflict: 'Without --director or --config, it only counts the hosts that answer',
  check_vip_service: 'It only asks the real servers with --realserver or --config',
}

/**
 * The sentences of the comment above a command: what it checks, and what it leaves out.
 * `hostCheckLimit` of a mode says what it leaves out with -H, when it only probes a host from outside.
 * @param hasAddress the command line passes the address of the host
 */
export function describeCommand(check: Check, mode: AnyMode, hasAddress: boolean): string[] {
  const { summary = check.summary, hostCheckLimit, flag } = mode
  if (hasAddress && hostCheckLimit)
    return ['The host answers ping and on a TCP port (-p)', `Host check only: ${hostCheckLimit}`]
  const limit: string | undefined = flag === 'relay' || flag === 'remote' ? undefined : limits[check.name]
  return [summary, limit, hostCheckLimit && `With -H, it is only a host check: ${hostCheckLimit}`].filter(
    each => each !== undefined,
  )
}
