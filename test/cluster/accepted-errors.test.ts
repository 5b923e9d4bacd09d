import { expect, test } from 'vitest'
import { indexCalls } from '../../lib/cluster/load/plan/plan-layout.ts'
import { directorConfig } from '../lab/topologies/lvs/config.ts'
import { addressOf, directors } from '../lab/topologies/lvs/network.ts'
import { planOf, sourceOf } from '../support/plan.ts'

/** The option --expect of the first call that asks for a page. */
function findExpected(statuses: string): unknown {
  const sources = directors.map(name =>
    sourceOf(directorConfig(name).replaceAll('status_code 200', `status_code ${statuses}`), {
      name,
      address: addressOf(name),
    }),
  )
  const call = [...indexCalls(planOf(sources)).values()].find(({ options }) => options.url === '/health')
  expect(call).toBeDefined()
  return call?.options.expect
}

test('a status that the health check expects is not an error for clients', () => {
  expect(findExpected('401 403-404')).toBe('401,403,404,200,204,301,302,303,307,308')
})

test('a health check that expects no error leaves the default', () => {
  expect(findExpected('200-302')).toBeUndefined()
})
