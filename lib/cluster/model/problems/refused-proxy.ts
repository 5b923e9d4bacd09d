import { fix } from '../../../core/action.ts'
import { joinWords } from '../../../core/text.ts'
import { namesAddress } from '../../../parsers/exchange/standing.ts'
import { findLinks } from '../../rules/rule-index.ts'
import { nameService } from '../names.ts'
import type { Parts } from '../parts.ts'
import type { Statement } from '../problem.ts'

/** A server that refuses the address of a director refuses all clients of its proxy, not only the check. */
export function blameRefusedProxy(statement: Statement, { directors }: Parts): Statement {
  const { rule, place, check, values, services: [service] = [] } = statement
  if (rule !== 'login-refused' || place !== 'service' || service === undefined) return statement
  const proxy = directors.find(({ addresses }) =>
    addresses.some(each => namesAddress(`${values.error}`, each)),
  )
  if (proxy === undefined) return statement
  const rejected = { rule: 'clients-rejected', state: 'CRITICAL', clients: 'all fail' } as const
  const symptom: string = `the server refuses ${proxy.name}, and so all its clients: ${values.error}`
  return {
    ...{ ...statement, ...rejected, ...findLinks(check, rejected) },
    text: `${nameService(service)}: ${symptom}`,
    values: { reason: rejected.rule, symptom, namesCause: true },
    actions: [
      fix(
        `Let the server accept connections from ${joinWords(
          directors.map(({ name }) => name),
          3,
        )}`,
      ),
    ],
  }
}
