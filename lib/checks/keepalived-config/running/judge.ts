import { joinWords, withVerb } from '@lvs/plugin/text'
import { describeRisk, nextStart } from '#advice/forecast.ts'
import type { Finding } from '#findings.ts'
import { claims } from './claims.ts'
import type { LoadedConfigFacts } from './facts.ts'

/**
 * Rewords a configuration mistake as a risk for the next start, if the running keepalived contradicts it.
 * The mistake keeps its state, because a script may check the file before a reload.
 */
export function reconcileWithRunningKeepalived(
  finding: Finding,
  running: LoadedConfigFacts | undefined,
): Finding {
  const opposite: string | undefined = running && findOpposite(finding, running)
  if (opposite === undefined) return finding
  // keepalived already runs this very script line (`isUnchanged`), and it works. So the conclusion of the check is wrong.
  if (claims[finding.rule ?? ''] === 'script fails' && running?.isUnchanged) {
    const text: string = `such a script usually fails, but this one works: ${opposite}`
    return { ...finding, state: 'OK', advice: true, text }
  }
  return {
    ...finding,
    variant: nextStart,
    text: describeRisk(finding.text),
    explanation: [`This has not happened: ${opposite}.`],
  }
}

function findOpposite(
  { rule, about: { instances = [], trackers = [] } = {} }: Finding,
  { hasVrrp, masters, passingScripts }: LoadedConfigFacts,
): string | undefined {
  const includesAll = (known: readonly string[], names: readonly string[]): boolean =>
    names.length > 0 && names.every(name => known.includes(name))
  switch (claims[rule ?? '']) {
    case 'nothing runs':
      return 'keepalived still runs with what it has loaded earlier'
    case 'VRRP ends':
      return hasVrrp ? 'the VRRP process still runs' : undefined
    case 'FAULT':
      return includesAll(masters, instances) ? `${withVerb(instances)} MASTER` : undefined
    case 'script fails':
      return includesAll(passingScripts, trackers)
        ? `an instance that tracks ${joinWords(trackers)} is MASTER`
        : undefined
    default:
      return undefined
  }
}
