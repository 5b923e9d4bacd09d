/** The last step of the setup: the monitoring system itself runs the checks. */

import type { Hint } from '@lvs/host/findings'
import { emptySite, UserError } from '@lvs/objects/site'
import { count, joinWords, quoteWord } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { internalFlag, readAnswer } from '../internal-calls.ts'
import { adviseLog, icingaListener, type MonitoringInstallation, renderCallAs } from '../monitoring.ts'
import { renderVerification } from '../objects.ts'
import { giveUpServe, renderServeWait } from '../serve.ts'
import type { SetupSession, SetupStep } from '../session.ts'
import type { SiteFile } from '../site.ts'
import type { ServiceToVerify, VerificationRequest, VerificationResult } from './verify-services.ts'

/** The default Livestatus socket of Icinga 2. */
const socket: string = '/run/icinga2/cmd/livestatus'
const maxListed: number = 20

/**
 * Plans the step that forces a check of each service, and fails without a result.
 * If Icinga 2 cannot reach `lvs-checks serve` (`unserved`), the step gives up serve, and tries again.
 * @param subject what the title calls each of these services. With `service`, each result that is not OK becomes a warning
 * @param listServices is called when the step runs, because the steps before it decide the services
 */
export function planVerification(
  session: SetupSession,
  monitoring: MonitoringInstallation,
  { path, site }: SiteFile,
  subject: 'agent' | 'service',
  listServices: () => readonly ServiceToVerify[],
): SetupStep {
  const { format, title, unit, main } = monitoring
  const hint: Hint = [adviseLog(unit)]
  const ask = async (): Promise<VerificationResult> => {
    const request: VerificationRequest = {
      format,
      source: format === 'nagios' ? main : socket,
      site: path,
      services: listServices(),
      interval: (site ?? emptySite).check.interval,
    }
    return readAnswer(await session.runHere(renderProof(monitoring, request), hint))
  }
  const aboutIcinga: string[] = [
    `Unless Livestatus is on, ${icingaListener} switches it on for this step.`,
    'That takes two reloads, and opens no port.',
  ]
  return {
    title: `Let ${title} check each ${subject}, and wait for its results`,
    details: format === 'icinga2' ? aboutIcinga : [],
    async run() {
      let proof: VerificationResult = await ask()
      if (proof.unserved !== undefined) {
        await giveUpServe(session, proof.unserved)
        proof = await ask()
      }
      const { failures, results } = proof
      if (failures.length > 0)
        throw new UserError(
          `${title} does not get a result from each ${subject}`,
          hint,
          failures.slice(0, maxListed),
        )
      const hosts: string[] = uniq(results.map(({ host }) => host))
      session.report(`${title} has got a result from ${joinWords(hosts, maxListed)}.`)
      if (subject === 'agent') return
      const problems = results.filter(({ state }) => state !== 0)
      session.report(`OK: ${results.length - problems.length} of ${count(results.length, 'service')}.`)
      for (const { host, service, output } of problems.slice(0, maxListed))
        session.warnings.push([`${service} on ${host}: ${output}`])
    },
  }
}

/** Returns the script that runs the verification as the user of the monitoring system, and prints its result as JSON. */
function renderProof(monitoring: MonitoringInstallation, request: VerificationRequest): string {
  const { format, title, unit, user } = monitoring
  return `step='make sure that ${title} runs'; systemctl is-active ${unit} >&2
${format === 'icinga2' ? renderListener(monitoring) : ''}
${renderServeWait(user)} >&2
step='read the results of ${title}'
printf %s ${quoteWord(JSON.stringify({ name: 'prove', request }))} | ${renderCallAs(user, 'setup', internalFlag)}`
}

/**
 * Returns shell lines that enable Livestatus until the script ends: without it, Icinga 2 accepts no command and shows no result.
 * They do so if nothing listens on the socket, or if a killed run has left our configuration file, which they then remove too.
 */
function renderListener(monitoring: MonitoringInstallation): string {
  const reload = `systemctl reload ${monitoring.unit}`
  return `if [ -e ${icingaListener} ] || [ ! -S ${socket} ] || ! grep -qE ' /(var/)?${socket.slice(1)}$' /proc/net/unix; then
  trap '[ $? = 0 ] || echo "failed step: $step"; rm -f ${icingaListener} ${socket}; ${reload} >&2' EXIT
  trap 'exit 1' HUP INT PIPE TERM
  write ${icingaListener} 'object LivestatusListener "lvs-checks-setup" { }' 2>/dev/null
  ${renderVerification(monitoring)}
  step='${reload}'; ${reload} >&2
fi`
}
