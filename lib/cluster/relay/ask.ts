import type { Probes } from '@lvs/host/probes'
import { emptySite, narrowToHost, type Site, UserError } from '@lvs/objects/site'
import type { Deadline } from '@lvs/plugin'
import { defaultsOf } from '@lvs/plugin/runner'
import { type AnswerReader, callAgent } from '#collect/transport.ts'
import { addTransport, readSiteFile } from '#load/file/read-cluster.ts'
import { addSiteOptions } from '#load/file/site-options.ts'
import { directorsOptions } from '#load/options/directors-options.ts'
import type { RelayFacts } from './judge.ts'
import type { RelayOptions } from './options.ts'

/** Runs one check on another host. A service that finds its result in the shared snapshot does not load this file. */
export async function askRelay(
  [check, ...words]: readonly string[],
  read: AnswerReader<RelayFacts>,
  { on, call: _, nrpe: command, ...others }: RelayOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<RelayFacts> {
  try {
    const written: Site = others.site === undefined ? emptySite : await readSiteFile(others.site, probes)
    const options = addSiteOptions({ ...defaultsOf(directorsOptions), ...others }, written)
    const transport = command === undefined ? 'ssh' : 'nrpe'
    const address: string = on?.host ?? ''
    const site: Site = narrowToHost(address, { ...addTransport(written, options), transport }, on?.port)
    const answer = await callAgent(
      { name: address, address, family: site.system },
      { command: command ?? '', check, words: () => words },
      read,
      { site, options, probes, deadline },
    )
    return answer.ok ? answer.value : { kind: 'agent-silent', text: answer.text, hint: answer.hint }
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    return { kind: 'cluster-unreadable', text: error.message, hint: error.hint }
  }
}
