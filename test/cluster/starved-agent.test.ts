import { expect, test } from 'vitest'
import { explainNrpe, explainSsh } from '../../lib/cluster/look/explain.ts'
import { emptySite } from '../../lib/cluster/site/file/site.ts'
import { overload } from '../../lib/probe/overload.ts'
import { readCall, reportUnfinished } from '../../lib/runtime/run.ts'
import { check } from '../../plugins/check_lvs_cluster.ts'

test('an agent without a processor is reported as overloaded, by NRPE and by ssh', () => {
  const call = readCall(check, ['--agent'])
  if ('exitCode' in call) return expect.fail(call.stdout)
  const { stdout } = reportUnfinished(call, `did not finish within 24 s: ${overload.text}`, overload.hint)
  const result = { exitCode: 3, stdout, stderr: '' } as Parameters<typeof explainNrpe>[0]
  const attempt = { site: emptySite } as Parameters<typeof explainSsh>[1]
  expect(explainNrpe(result, undefined, 5666)).toMatchObject(overload)
  expect(explainSsh(result, attempt)).toMatchObject(overload)
})
