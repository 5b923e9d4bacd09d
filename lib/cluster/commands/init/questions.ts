/** The entries for name servers and other UDP services. */

import { type Context, runCheck } from '#agent/run-check.ts'
import type { VirtualService } from '#site/file/directors.ts'
import type { SiteService } from '#site/file/site.ts'
import { type Call, wordsOf } from '#site/options/call.ts'
import { findWhyUnasked, isQuestion, whyUnasked } from '#site/plan/questions.ts'
import { callService, endpointOf } from '#site/plan/virtual-services.ts'
import type { SentProblem } from '#wire/answer.ts'
import type { FoundService } from './entry.ts'

const seconds: string = '5'

/** Asks a service the question of its health checks. undefined for a TCP service without a DNS_CHECK. */
export async function examineQuestion(
  virtual: VirtualService,
  context: Context,
): Promise<FoundService | undefined> {
  const { key, block } = virtual
  const endpoint = endpointOf(virtual)
  const known: Call | undefined = endpoint && callService(virtual, endpoint)
  if (known !== undefined && isQuestion(known)) return examineCall(key, known, context)
  if (block.protocol !== 'UDP') return undefined
  const guess = endpoint?.port === 53 ? callService(virtual, endpoint, { check: 'dns' }) : undefined
  const found: FoundService | undefined = guess && (await examineCall(key, guess, context))
  if (found?.answersAt !== undefined)
    return {
      ...found,
      note: ['Any answer counts. Add options with a query.', found.note ?? []].flat().join(' '),
    }
  const note: string = `It is not checked, because ${whyUnasked[findWhyUnasked(virtual)]}. Add options with send and expect, or with a query.`
  return { key, value: {}, note }
}

async function examineCall(key: string, call: Call, context: Context): Promise<FoundService> {
  const value: SiteService = { check: call.mode === 'dns' ? 'dns' : 'udp' }
  if (call.options['no-reply-needed'] !== undefined)
    return {
      key,
      value,
      note: 'Its UDP_CHECK needs no answer. If the service sends one, add options with expect.',
    }
  const [problem] = await listProblems(call, context)
  const answersAt: string = String(call.options.hostname)
  if (problem === undefined) return { key, value, answersAt }
  if (problem.rule !== 'realserver-failed')
    return { key, value, note: `Its check has failed: ${problem.values?.symptom ?? problem.text}.` }
  // If only some of them fail, that is a fault.
  if (problem.about?.realServers?.length !== [call.options.realserver].flat().length)
    return { key, value, answersAt }
  const note: string = 'This host cannot ask the real servers directly.'
  return { key, value: { ...value, 'ask-real-servers': false }, note, answersAt }
}

async function listProblems({ options, ...call }: Call, context: Context): Promise<readonly SentProblem[]> {
  const check = await context.checks[call.check]?.()
  if (check === undefined) throw new RangeError(`unknown check ${call.check}`)
  const words: string[] = wordsOf({ ...call, options: { ...options, timeout: seconds } }, check)
  return (await runCheck([call.check, ...words], context)).report.problems
}
