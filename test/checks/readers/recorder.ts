/** Runs on a host of the lab. Prints the Recording of the check that its arguments name, and then its result. */

import { runCheck } from '../../../lib/cluster/registry.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { encode, nameQuestion, routeProbes } from './recording.ts'

const answers: Record<string, string[]> = {}

const probes = routeProbes(realProbes, (probe, asked) => {
  const keep = (answer: unknown) => {
    const question = nameQuestion(probe, asked)
    answers[question] = [...(answers[question] ?? []), encode(answer)]
    return answer
  }
  const answer: unknown = Reflect.get(realProbes, probe)(...asked)
  return answer instanceof Promise ? answer.then(keep) : keep(answer)
})

void runCheck(process.argv.slice(2), new AbortController().signal, { probes, colour: false }).then(
  ({ stdout }) => process.stdout.write(`${JSON.stringify(answers)}\n${stdout}`),
)
