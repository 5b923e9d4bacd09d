/**
 * The steps of `lvs-checks setup` that enable and disable the service `lvs-checks serve`. Their scripts run as root on this host.
 * Three files in `sharedRecords` are flags: `serve` names the unit if the setup has enabled it, `authority` shows that the setup
 * has created the CA, and with `serveSettled` no later setup enables the service. The shell function `run` prints a command too.
 */

import { existsSync } from 'node:fs'
import { defaultsOf } from '@lvs/plugin/runner'
import { quoteWord } from '@lvs/plugin/text'
import { runDirectory, serveOptions } from '../serve/options.ts'
import { runAsAdmin, thisMachine } from './machines.ts'
import { adviseLog, icingaData, type MonitoringInstallation, renderCallAs } from './monitoring.ts'
import { hasOtherCluster, sharedRecords } from './record.ts'
import type { SetupSession, SetupStep } from './session.ts'

/** The directories of the CA and of the certificates of Icinga 2. */
const [authority, certificates] = [`${icingaData}/ca`, `${icingaData}/certs`]

/**
 * A script that creates the CA of Icinga 2 if there is none, because Icinga only trusts what its CA has signed.
 * `icinga2 api setup` would create one too, but it also opens a port. The undo removes both directories, so the CA only counts
 * as ours if there was neither a key nor a certificate. A satellite has the certificate of a CA, but not its key: there, the
 * script ends without enabling serve, unless the administrator has provided a certificate for it.
 */
const makeAuthority: string = `if [ ! -e ${certificates}/ca.crt ]; then
  [ -e ${authority}/ca.key ] || [ -n "$(ls ${certificates} 2>/dev/null)" ] || touch ${sharedRecords.authority}
  [ -e ${authority}/ca.key ] || run icinga2 pki new-ca
  step='icinga2 variable get NodeName'; node=$(icinga2 variable get NodeName); own=${certificates}/$node
  runuser -u "$user" -- mkdir -p -m 700 ${certificates}
  if [ ! -e "$own.crt" ]; then
    run icinga2 pki new-cert --cn "$node" --key "$own.key" --csr "$own.csr"
    run icinga2 pki sign-csr --csr "$own.csr" --cert "$own.crt"
  fi
  run runuser -u "$user" -- cp ${authority}/ca.crt ${certificates}/ca.crt
elif [ ! -e ${authority}/ca.key ] && [ ! -e ${defaultsOf(serveOptions).cert} ]; then
  echo 'It stays off, because this host lacks the CA of Icinga 2. See: lvs-checks docs serve'; exit
fi`

const disableServe: string = `[ ! -e ${sharedRecords.serve} ] || run systemctl disable --now "$(cat ${sharedRecords.serve})"`

const aboutIcinga: readonly string[] = [
  `If Icinga 2 has no CA, make one in ${authority} and ${certificates}.`,
  `serve listens on 127.0.0.1:${defaultsOf(serveOptions).port}. If Icinga 2 cannot connect there, disable it again.`,
]

/**
 * Plans the step that enables `lvs-checks serve`.
 * There is none if serve cannot work here, if it is enabled, or if the user has disabled it after an earlier setup.
 */
export async function planServe(
  session: SetupSession,
  { format, user, canUseServe }: MonitoringInstallation,
): Promise<SetupStep[]> {
  const unit: string = quoteWord(`lvs-checks@${user}`)
  const state: string = await runAsAdmin(thisMachine, `systemctl is-enabled ${unit}`)
  if (!canUseServe || state.trim() !== 'disabled' || existsSync(sharedRecords.serveSettled)) return []
  const script = `user=${quoteWord(user)}
${format === 'icinga2' ? makeAuthority : ''}
echo ${unit} >${sharedRecords.serve}
run systemctl enable --now ${unit} || { systemctl disable --now ${unit}; rm ${sharedRecords.serve}; false; }
touch ${sharedRecords.serveSettled}
${renderServeWait(user)}`
  const hint = [adviseLog(unit)]
  return [
    {
      title: 'Enable the service lvs-checks serve, which runs all checks in one process',
      details: [
        `Its unit is lvs-checks@${user}.service, and its directory is ${runDirectory}.`,
        ...(format === 'icinga2' ? aboutIcinga : []),
      ],
      mayFail: true,
      run: async () => session.report(...(await session.runHere(script, hint)).split('\n')),
    },
  ]
}

/**
 * Returns a shell command that does nothing unless serve runs.
 * It waits until serve works for the monitoring system, or prints after 20 tries why it does not.
 */
export function renderServeWait(user: string): string {
  const status: string = renderCallAs(user, 'serve', '--status')
  return `if systemctl -q is-active ${quoteWord(`lvs-checks@${user}`)}; then
  for second in $(seq 20); do
    answer=$(${status}) && break
    [ $second != 20 ] || printf '%s\\n' "$answer"
    sleep 1
  done
fi`
}

/**
 * Handles a `lvs-checks serve` that Icinga 2 cannot reach: disables it if the setup has enabled it.
 * Otherwise the CheckCommands avoid it by themselves.
 */
export async function giveUpServe(session: SetupSession, output: string): Promise<void> {
  session.report(output)
  await session.runHere(`${disableServe}\nrm -f ${sharedRecords.serve}`)
  session.notes.push(
    'Icinga 2 cannot reach lvs-checks serve, so the checks run without it. See: lvs-checks docs serve',
  )
}

/**
 * Plans the step that disables `lvs-checks serve` and removes the CA that the setup has created.
 * There is none while another cluster has a setup.
 */
export function planServeUndo(session: SetupSession, cluster: string): SetupStep[] {
  const isMade: boolean = [sharedRecords.serve, sharedRecords.authority].some(path => existsSync(path))
  if (!isMade || hasOtherCluster(cluster)) return []
  const script = `${disableServe}
if [ -e ${sharedRecords.authority} ]; then
  if grep -Rqs --exclude-dir=features-available '^[[:space:]]*object ApiListener' /etc/icinga2; then
    echo 'The CA stays, because the API of Icinga 2 uses it.'
  else run rm -rf ${authority} ${certificates}; fi
fi
rm -f ${Object.values(sharedRecords).join(' ')}`
  const details: string[] = existsSync(sharedRecords.authority)
    ? ['Remove the CA that the setup has made for Icinga 2.']
    : []
  return [
    {
      title: 'Disable the service lvs-checks serve',
      details,
      mayFail: true,
      left: 'the service lvs-checks serve on this host',
      run: async () => session.report(await session.runHere(script)),
    },
  ]
}

/**
 * Returns the shell line that keeps later runs from enabling serve, if the user has decided about it; otherwise an empty text.
 * `isRefused` is --no-serve. If `planServe` has returned no `steps` although serve can work, it is enabled or settled already.
 */
export function renderServeDecision(
  isRefused: boolean,
  steps: readonly SetupStep[],
  { canUseServe }: MonitoringInstallation,
): string {
  return isRefused || (steps.length === 0 && canUseServe) ? `: >>${sharedRecords.serveSettled}` : ''
}
