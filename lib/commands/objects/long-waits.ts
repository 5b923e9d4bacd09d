import type { Plan } from '../../cluster/site/plan.ts'
import type { Site } from '../../cluster/site/site.ts'
import type { Format } from './files.ts'

/** NRPE, Nagios and Icinga 2 all stop a check after this many seconds, by default. */
const usualLimit = 60

const limits: Readonly<Partial<Record<Format, readonly [program: string, setting: string]>>> = {
  nagios: ['Nagios', 'service_check_timeout in nagios.cfg'],
  icinga2: ['Icinga 2', 'check_timeout in a template under templates.service'],
  nrpe: ['NRPE', 'command_timeout in nrpe.cfg on each agent'],
}

/** Reports a time limit of the site file that has no effect until another program allows it too. */
export function describeLongWait(format: Format, { services, whole, failover }: Plan, site: Site): string {
  const [program, setting] = limits[format] ?? []
  const ofOptions = [...services, whole ?? [], failover ?? []]
    .flat()
    .filter(({ command }) => format !== 'nrpe' || command !== undefined)
    .map(({ call }) => Number(call?.options.timeout) || 0)
  const ofAgents: number = site[site.transport].timeout
  const longest: number = ofOptions.reduce((most, each) => Math.max(most, each), ofAgents)
  if (program === undefined || longest <= usualLimit) return ''
  const name: string = longest === ofAgents ? `${site.transport}.timeout` : 'The option timeout'
  return `\n${name} is ${longest} s, but ${program} stops a check after ${usualLimit} s by default.\nSet ${setting} to more than ${longest}.\n`
}
