/** Lets a director run a health check that it has not loaded yet. */

import { formatEndpoint } from '@lvs/host/addresses'
import { hideInChecker, type KnownChecker } from '@lvs/objects/plan'
import { shorten } from '@lvs/plugin/text'
import * as z from 'zod'
import { makeEdition } from '#wire/description/without-secrets.ts'
import { readEnvelope } from '#wire/envelope.ts'
import type { NamedHost } from '#wire/layout.ts'
import { callAgent, type TransportContext } from './transport.ts'

type HealthResult = { readonly isFromDirector: true } & (
  | { readonly kind: 'passed' }
  | { readonly kind: 'failed'; readonly text: string }
)

const answer = z.object({
  check: z.literal('check_vip_service'),
  state: z.enum(['OK', 'WARNING', 'CRITICAL']),
  text: z.string(),
  finding: z.object({ values: z.object({ symptom: z.string().optional() }).optional() }),
})

/**
 * Runs a health check on a director by ssh. Returns undefined if that is impossible:
 * NRPE takes no arguments, and the restricted key of ssh-setup refuses this call because it names a host.
 */
export async function runHealthCheckOnDirector(
  checker: KnownChecker,
  seconds: number,
  { name, addresses: [address = name] }: NamedHost,
  context: TransportContext,
): Promise<HealthResult | undefined> {
  const words = context.site.transport === 'ssh' ? formatCheckArguments(checker) : undefined
  if (words === undefined) return undefined
  const request = {
    command: '',
    check: 'check_vip_service',
    words: () => [...words, '-t', `${Math.max(1, seconds)}`, '--output', 'json'],
  }
  const run = await callAgent({ name, address }, request, readAnswer, context)
  if (!run.ok) return undefined
  const { state, text, finding } = run.value
  if (state === 'OK') return { kind: 'passed', isFromDirector: true }
  const place = formatEndpoint(checker.address ?? '', checker.port ?? 0)
  const symptom: string = shorten(finding.values?.symptom ?? text, 200)
  return { kind: 'failed', text: `${checker.type} of ${place}: ${symptom}`, isFromDirector: true }
}

export function readAnswer(output: string): z.output<typeof answer> | undefined {
  const sent = readEnvelope(output)
  return sent?.ok ? answer.safeParse(sent.value).data : undefined
}

/**
 * Returns the arguments of check_vip_service that send the same request as the checker, or undefined if there are none.
 * A secret must not get into a command line.
 */
function formatCheckArguments(checker: KnownChecker): string[] | undefined {
  const { type, address = '', port, question, source } = checker
  // `edition` is a checksum of the parts that a description omits, such as a source address. It must show none that is unknown.
  const isFullyKnown = checker.edition === undefined || checker.edition === makeEdition(checker)
  if (source !== undefined || !isFullyKnown || !port) return undefined
  if (type === 'TCP_CHECK') return ['--tcp', '-H', address, '-p', `${port}`]
  const page = question?.kind === 'http' ? question.pages[0] : undefined
  if (page === undefined || page.digest !== undefined || page.hasRegex) return undefined
  const { subject, virtualHost } = hideInChecker({ ...checker, subject: page.path, virtualHost: page.host })
  if (subject !== page.path || virtualHost !== page.host) return undefined
  // A whole class such as 200-299 becomes its first digit, because -e matches the beginning of the status line.
  const codes = page.status.flatMap(([first, last]) =>
    first % 100 === 0 && last === first + 99
      ? [first / 100]
      : Array.from({ length: last - first + 1 }, (_, at) => first + at),
  )
  return [
    ...['-I', address, '-p', `${port}`, '-u', page.path],
    ...(page.host === undefined ? [] : ['-H', page.host]),
    ...(type === 'SSL_GET' ? ['-S', '--no-verify'] : []),
    ...['-N', '-e', codes.flatMap(code => [`HTTP/1.0 ${code}`, `HTTP/1.1 ${code}`]).join()],
  ]
}
