/** Verifies a finished setup: makes Nagios or Icinga 2 check its services, and waits for the results. */

import { setTimeout as sleep } from 'node:timers/promises'
import type { Probes } from '@lvs/host/probes'
import { openStored } from '@lvs/host/state'
import { agentServices } from '@lvs/objects/plan'
import { findOutputs } from '#collect/shared.ts'
import { clusterFiles } from '#wire/stored-files.ts'
import { unreachableOutput } from '../../serve/options.ts'
import type { MonitoringInstallation } from '../monitoring.ts'
import { type LastResult, type MonitoringClient, openIcinga, openNagios } from './clients.ts'

export interface ServiceToVerify {
  readonly host: string
  readonly service: string
  /** The address of an agent whose services share their outputs. */
  readonly address?: string
  /** True if the host has the key from an earlier run, but may have been removed from the objects since. */
  readonly mayBeMissing?: boolean
}

export interface VerificationRequest extends Pick<MonitoringInstallation, 'format'> {
  /** nagios.cfg, or the socket of Icinga 2. */
  readonly source: string
  readonly site: string
  readonly services: readonly ServiceToVerify[]
  /** The check interval, in seconds. */
  readonly interval: number
}

export interface VerificationResult {
  /** The services that have a new result. */
  readonly results: readonly LastResult[]
  /** One line for each service without a new result, and for each agent that does not answer. */
  readonly failures: readonly string[]
  /** The output of a check that Icinga could not send to serve. */
  readonly unserved?: string | undefined
}

/** The interval at which a forced check is requested again, because a monitoring system that reloads loses its commands. */
const repeatSeconds: number = 15
/** The time between the forced checks of one host. Nagios keeps this distance, so they would otherwise always run at once. */
const gapSeconds: number = 3
/** The time to wait beyond the check interval: for a reload, the check and the status file. */
const spareSeconds: number = 120

/** Waits for a new result of each service. It must run as the user of the monitoring system. */
export async function verifyServices(
  { format, source, site, services, interval }: VerificationRequest,
  probes: Probes,
  signal: AbortSignal,
): Promise<VerificationResult> {
  // Remove the shared outputs of each agent. Otherwise its service would repeat the result of an earlier snapshot.
  for (const { host, address } of services) {
    if (address === undefined) continue
    const file = openStored(
      clusterFiles.shared,
      findOutputs({ site, 'ssh-option': [] }, address).name,
      probes,
    )
    await file.remove()
    if (file.failure !== undefined)
      return { results: [], failures: [`${host}: cannot remove its earlier result: ${file.failure.text}`] }
  }
  const client: MonitoringClient = format === 'nagios' ? openNagios(source) : openIcinga(source)
  const timeout: AbortSignal = AbortSignal.timeout((interval + spareSeconds) * 1000)
  return awaitResults(client, services, AbortSignal.any([signal, timeout]), interval + repeatSeconds)
}

/**
 * Forces one check of each service, and polls twice a second until each has a result from after the start, or the signal aborts.
 * If the monitoring system accepts no commands, its next regular check counts.
 * A missing or old result is a failure, and so is an agent that is not OK. The state of any other service is not.
 * @param settling the seconds to wait for a problem to end, because it may come from an answer that is older than the change
 */
export async function awaitResults(
  client: MonitoringClient,
  services: readonly ServiceToVerify[],
  signal: AbortSignal,
  settling: number = 0,
): Promise<VerificationResult> {
  // The time of a result has whole seconds. So wait for the next full second, from which on each result is new.
  const since: number = Math.ceil(Date.now() / 1000)
  await sleep(since * 1000 - Date.now() + 10)
  const forced = new Map<string, number>()
  let firstUnserved: string | undefined
  for (; ; await sleep(500)) {
    let error: string | undefined
    const all: LastResult[] = await client.read().catch(({ message }) => {
      error = `cannot read the results: ${message}`
      return []
    })
    const byName = new Map(all.map(result => [`${result.host};${result.service}`, result]))
    const expected = services
      .map(each => ({ ...each, result: byName.get(`${each.host};${each.service}`) }))
      .filter(({ result, mayBeMissing }) => result !== undefined || !mayBeMissing)
    const lastResults: LastResult[] = expected.flatMap(({ result }) => result ?? [])
    const newResults: LastResult[] = lastResults.filter(({ time }) => time >= since)
    // These are the checks that Icinga 2 could not send to `lvs-checks serve`. They are forced too, even if they are not listed.
    const unserved: LastResult[] = all.filter(({ output }) => unreachableOutput.test(output))
    firstUnserved ??= unserved[0]?.output
    const outdated: LastResult[] = [...lastResults, ...unserved].filter(({ time }) => time < since)
    // Do not wait for a problem to end if serve is unreachable, because the caller then disables it and starts again.
    const maySettle: boolean =
      firstUnserved === undefined &&
      Date.now() / 1000 < since + settling &&
      newResults.some(result => result.state !== 0 && !isOfAgent(result))
    if (signal.aborted || (outdated.length === 0 && lastResults.length === expected.length && !maySettle)) {
      const failures: string[] = expected.flatMap(({ host, service, result }) => {
        if (result === undefined) return `${host}: ${error ?? `its service ${service} is missing`}`
        if (result.time < since) return `${host}: its service ${service} was not checked in time`
        return result.state !== 0 && isOfAgent(result) ? `${host}: ${result.output}` : []
      })
      return { results: newResults, failures, unserved: firstUnserved }
    }
    // The delays wrap around, so that no check of a host with many services is planned later than `repeatSeconds`.
    for (const ofHost of Map.groupBy(outdated, ({ host }) => host).values())
      for (const [index, result] of ofHost.entries())
        await forceCheck(client, result, (index * gapSeconds) % repeatSeconds, forced)
  }
}

/** True for the service that only tests whether the agent of a host answers. */
function isOfAgent({ service }: LastResult): boolean {
  return Object.values<string>(agentServices).includes(service)
}

/** Schedules a forced check, at most once in `repeatSeconds`. `forced` has the time when each check was last forced. */
async function forceCheck(
  client: MonitoringClient,
  { host, service }: LastResult,
  delaySeconds: number,
  forced: Map<string, number>,
): Promise<void> {
  const now: number = Math.floor(Date.now() / 1000)
  const subject: string = service === '' ? `HOST_CHECK;${host}` : `SVC_CHECK;${host};${service}`
  if (now - (forced.get(subject) ?? 0) < repeatSeconds) return
  await client.send(`[${now}] SCHEDULE_FORCED_${subject};${now + delaySeconds}`).then(
    () => forced.set(subject, now + delaySeconds),
    () => undefined,
  )
}
