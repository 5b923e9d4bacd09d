import type { CertificateFile } from '@lvs/balancers/pools'
import { type Action, elsewhere, fix, type Hint } from '@lvs/host/findings'
import { joinWords } from '@lvs/plugin/text'
import type { ClusterParts } from '../parts.ts'
import { isOfWebsite, type Problem } from '../problem.ts'

/**
 * Returns the actions for an expiring certificate. If a renewed one is already on a director, they are a reload or a copy instead
 * of a renewal. `service.direct` has the response of each director at its own address.
 */
export function adviseOnExpiry(problem: Problem, parts: ClusterParts): Hint {
  const { place, host, about, services: [service] = [] } = problem
  if (service === undefined) return problem.actions
  const hosts: readonly string[] = place === 'director' ? [host] : parts.findVip(service.vip).holders
  const name: string | undefined = about.websites?.[0] ?? service.request?.host
  const reload: Action | undefined = adviseReload(service.key, name, hosts, parts)
  if (reload !== undefined) return [reload, fix('If the alarm stays, install a new certificate')]
  if (place === 'director' || hosts.length === 0 || isOfWebsite(problem)) return problem.actions
  const source: string | undefined = service.direct.find(
    each =>
      !hosts.includes(each.host) &&
      !each.problem &&
      Number(each.certificateEnd) > Number(service.certificateEnd),
  )?.host
  if (source === undefined) return problem.actions
  return [fix(`Copy the newer certificate from ${source} to ${joinWords(hosts, 3)}, and reload the service`)]
}

/**
 * Returns the action that reloads each proxy that has not loaded the new file of a certificate.
 * `hosts` are those that serve the old certificate; a reload of others alone would not help.
 */
export function adviseReload(
  service: string,
  website: string | undefined,
  hosts: readonly string[],
  { directors }: ClusterParts,
): Action | undefined {
  const pending = directors.flatMap(({ name: host, programs }) => {
    const program = programs.find(({ services }) => services.includes(service))
    const paths: string[] = listChanged(program?.certificateFiles ?? [], website)
    return program === undefined || paths.length === 0 ? [] : { host, program, paths }
  })
  const first = pending.find(({ host }) => hosts.includes(host))
  if (first === undefined) return undefined
  const { program, paths } = first
  const names: string[] = pending.map(({ host }) => host)
  const text: string = `Reload ${program.name} on ${joinWords(names, 3)}. It has not loaded the new ${joinWords(paths, 1)}`
  return elsewhere(fix(text, program.reload))
}

/**
 * Returns the certificate files of a website that have changed since the proxy loaded them. A file belongs to the website if it
 * or its directory is named after it, as in `live/example.com-0001/`. If no path names the website, all files count.
 */
function listChanged(files: readonly CertificateFile[], website: string | undefined): string[] {
  const domain: string | undefined = website?.replace(/^www\./, '')
  const selectNamed = (name: string | undefined): CertificateFile[] =>
    files.filter(({ path }) =>
      path
        .split('/')
        .slice(-2)
        .some(part => part.replace(/\.(?:pem|crt|cer)$|-\d{4}$/, '') === name),
    )
  const own = [website, domain, domain?.split('.')[0]].map(selectNamed).find(({ length }) => length > 0)
  return (own ?? files).flatMap(({ path, isChanged }) => (isChanged ? path : []))
}
