/** Reads and parses the error logs of nginx, and finds their most frequent error. */

import { limits } from '@lvs/host/data'
import { advisePermissions } from '@lvs/host/files'
import { findFrequentError, type LoggedError, maxErrors } from '@lvs/host/log'
import { noteGap, type Probes } from '@lvs/host/probes'
import { nameError } from '@lvs/host/secrets'
import { listDeclared } from '#proxy/declared.ts'
import type { ConfiguredBackend, ProxyObservationRequest } from '#proxy/proxy.ts'

const maxLogs: number = 5

/** Matches the errors that the configuration or a permission causes (13 is EACCES). */
const ofConfiguration: RegExp =
  /^[^,"]*(?:no resolver defined|redirection cycle|"[^"]*" (?:failed|is forbidden) \(13: )/

/** Matches the warnings of PHP. They look like errors of its server, but the request may succeed. */
const ofApplication: RegExp = /^[^"]*FastCGI sent in stderr: /

/** Returns the most frequent recent error, without secrets, and the pools whose servers have caused it. */
export function findMainError(
  recent: readonly NginxError[],
  { pools, config }: ProxyObservationRequest,
  addressInLog: (server: ConfiguredBackend) => string,
  now: number,
): LoggedError | undefined {
  // Each client can cause errors about files, certificates and sizes.
  const errors: NginxError[] = recent.filter(
    error => error.upstream !== undefined || /\[(?:alert|emerg)\]|\[crit\](?!.*SSL)/.test(error.text),
  )
  // "no live upstreams" only follows from the errors before.
  const first: NginxError[] = errors.filter(({ text }) => !/^[^,]*no live upstreams/.test(text))
  const mistakes: NginxError[] = recent.filter(({ text }) => ofConfiguration.test(text))
  const chosen: NginxError[] = [first, errors].find(({ length }) => length > 0) ?? mistakes
  const newest: NginxError[] = chosen.slice(-maxErrors).toReversed()
  const declared = listDeclared(config)
  const error: LoggedError | undefined = findFrequentError(newest, now, declared)
  const upstreams = new Set(
    newest.flatMap(nginxError =>
      nameError(nginxError.text, declared) === error?.text ? nginxError.upstream : [],
    ),
  )
  const names: string[] = pools.flatMap(({ name, servers }) =>
    servers.some(server => upstreams.has(addressInLog(server))) ? name : [],
  )
  return error && names.length > 0 ? { ...error, pools: names.slice(0, maxErrors) } : error
}

/** Reads the errors in the error logs, oldest first. Of many logs, it reads the first one, and those that have changed last. */
export async function readErrors(paths: readonly string[], probes: Probes): Promise<NginxError[]> {
  const [main, ...others] = paths
  const chosen: string[] =
    others.length < maxLogs ? [...paths] : [main ?? '', ...(await selectNewest(others, probes))]
  const texts: string[] = await Promise.all(chosen.map(path => readErrorLog(path, probes)))
  return texts.flatMap(parseNginxErrors).toSorted((one, other) => one.time - other.time)
}

async function readErrorLog(path: string, probes: Probes): Promise<string> {
  const subject: string = 'the error log of nginx'
  const end = await probes.readFileEnd(path, limits.proxyLog)
  if (end.ok) return end.value.isOpenToAll ? '' : end.value.bytes.toString()
  if (end.kind === 'denied') {
    noteGap(subject, probes.helper ? end : { ...end, hint: advisePermissions() }, probes)
  } else if (end.kind !== 'missing') {
    // A healthy nginx may have no such file: the default path is a guess, and containers link it to /dev/stderr.
    const about = await probes.describeFile(path)
    if (about.ok && about.value.type === 'file') noteGap(subject, end, probes)
  }
  return ''
}

async function selectNewest(paths: readonly string[], probes: Probes): Promise<string[]> {
  const files = paths.slice(0, limits.proxyFiles).map(async path => {
    const about = await probes.describeFile(path)
    return { path, modified: about.ok ? about.value.modified : 0 }
  })
  return (await Promise.all(files))
    .toSorted((one, other) => other.modified - one.modified)
    .slice(0, maxLogs - 1)
    .map(({ path }) => path)
}

/** A line of the error log of nginx. */
export interface NginxError {
  /** Milliseconds since the epoch. nginx writes the local time. */
  readonly time: number
  readonly text: string
  /** The address of the server: `192.0.2.21:80`. */
  readonly upstream: string | undefined
}

export function parseNginxErrors(text: string): NginxError[] {
  return text.split('\n').flatMap(whole => {
    const line: string = whole.slice(0, 4_000)
    const [, day, clock] = /^([\d/]{10}) ([\d:]{8}) \[(?:error|crit|alert|emerg)\]/.exec(line) ?? []
    const time: number = Date.parse(`${day?.replaceAll('/', '-')}T${clock}`)
    if (Number.isNaN(time) || ofApplication.test(line)) return []
    // A client chooses the words of its request, which come before.
    const upstream = [...line.matchAll(/, upstream: "(?:\w+:\/\/)?([^/"]+)/g)].at(-1)?.[1]
    return { time, text: line, upstream }
  })
}
