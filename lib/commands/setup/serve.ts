/** The steps that switch `lvs-checks serve` on and off. */

import { existsSync } from 'node:fs'
import { look } from '../../core/action.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { defaultsOf } from '../../runtime/cli/parse.ts'
import { serveOptions } from '../serve/options.ts'
import { ownWords } from '../serve/self.ts'
import { quoteWords } from '../ssh/script.ts'
import { runAsAdmin, thisMachine } from './machines.ts'
import { icingaData, type Monitoring } from './monitoring.ts'
import { hasOtherCluster, sharedRecords } from './record.ts'
import type { Session, Step } from './session.ts'

const [authority, certificates] = [`${icingaData}/ca`, `${icingaData}/certs`]

/**
 * Icinga 2 only trusts what its CA has signed. `icinga2 api setup` would make one too, but it also opens a port.
 * A satellite has the certificate of a CA, but not its key.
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

/** Nothing if serve cannot work here, if it is on, or if the user has switched it off after an earlier setup. */
export async function planServe(
  session: Session,
  { format, user, canUseServe }: Monitoring,
): Promise<Step[]> {
  const unit: string = quoteWord(`lvs-checks@${user}`)
  const state: string = await runAsAdmin(thisMachine, `systemctl is-enabled ${unit}`)
  if (!canUseServe || state.trim() !== 'disabled' || existsSync(sharedRecords.serveSettled)) return []
  const status: string = quoteWords([...ownWords, 'serve', '--status'])
  const script = `user=${quoteWord(user)}
${format === 'icinga2' ? makeAuthority : ''}
echo ${unit} >${sharedRecords.serve}
run systemctl enable --now ${unit} || { systemctl disable --now ${unit}; rm ${sharedRecords.serve}; false; }
touch ${sharedRecords.serveSettled}
for second in $(seq 20); do answer=$(runuser -u "$user" -- ${status}) && exit; sleep 1; done
printf '%s\\n' "$answer"`
  const hint = [look('Read its log', `sudo journalctl -u ${unit} -n 30`)]
  return [
    {
      title: 'Enable the service lvs-checks serve, which runs all checks in one process',
      details: format === 'icinga2' ? ['If Icinga 2 has no CA, make one for it. That opens no port.'] : [],
      mayFail: true,
      run: async () => session.report(...(await session.runHere(script, hint)).split('\n')),
    },
  ]
}

/** Nothing while another cluster has a setup. */
export function planServeUndo(session: Session, cluster: string): Step[] {
  const isMade: boolean = [sharedRecords.serve, sharedRecords.authority].some(path => existsSync(path))
  if (!isMade || hasOtherCluster(cluster)) return []
  const script = `[ ! -e ${sharedRecords.serve} ] || run systemctl disable --now "$(cat ${sharedRecords.serve})"
if [ -e ${sharedRecords.authority} ]; then
  if [ -e /etc/icinga2/features-enabled/api.conf ]; then echo 'The CA stays, because the API of Icinga 2 uses it.'
  else run rm -rf ${authority} ${certificates}; fi
fi`
  const details: string[] = existsSync(sharedRecords.authority)
    ? ['Remove the CA that the setup has made for Icinga 2.']
    : []
  return [
    {
      title: 'Disable the service lvs-checks serve',
      details,
      run: async () => session.report(await session.runHere(script)),
    },
  ]
}
