import { describe, expect, test } from 'vitest'
import { runBinary } from '../../../support/binary.ts'

describe('lvs-checks status', () => {
  test.each([
    [['--site', '/no/site.yaml'], /^lvs is UNKNOWN: .*'\/no\/site.yaml'.*\n.*explain cluster-unreadable\n$/s],
    [['/dev/null'], /^lvs is UNKNOWN: .*\/dev\/null/],
    [['--ssh'], /^LVS STATUS UNKNOWN - --ssh requires --site FILE/],
    [['--call', 'check_lvs_cluster'], /^\S+ is UNKNOWN: --call: unknown check 'check_lvs_cluster'/],
    [
      ['--site', '/no/site.yaml', '--html', '/dev/null'],
      /^lvs is UNKNOWN: .*\nLVS STATUS UNKNOWN - cannot write '\/dev\/null': it is not a regular file/s,
    ],
    [['--help'], /^lvs-checks status .*--every=TIME/s],
  ])('%s is UNKNOWN', async (argv, expected) => {
    expect(await runBinary('lvs-checks', ['status', ...argv])).toMatchObject({
      exitCode: 3,
      stdout: expect.stringMatching(expected),
    })
  })
})
