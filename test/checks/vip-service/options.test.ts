import { describe, expect, test } from 'vitest'
import { validateHttp } from '../../../lib/checks/shared/requests/http/validate.ts'
import { validateTcp } from '../../../lib/checks/shared/requests/tcp/options.ts'
import { check } from '../../../lib/checks/vip-service/check.ts'
import { readCall } from '../../../lib/plugin/run/call.ts'
import { httpGiven, tcpGiven } from '../../support/vip-service.ts'

const order = /^-w .* -c$/
const days = / 30,14$/
const pair = /-J FILE.*-K FILE/

/** Undefined: the options are valid. Else the complaint names the options that are wrong. */
type Case = [argv: string[], complaint: RegExp | undefined]

function expectComplaint(complaint: string | undefined, expected: RegExp | undefined): void {
  if (expected === undefined) expect(complaint).toBeUndefined()
  else expect(complaint).toMatch(expected)
}

describe('HTTP', () => {
  test.each<Case>([
    [['-H', 'www.example.com'], undefined],
    [['-I', '192.0.2.10'], undefined],
    [[], /-H NAME, -I VIP/],
    [['-H', 'x', '-w', '1', '-c', '2'], undefined],
    [['-H', 'x', '-w', '2', '-c', '2'], undefined],
    [['-H', 'x', '-w', '3', '-c', '2'], order],
    [['-H', 'x', '--failed-warning', '50'], /^--failed-warning .* --failed-critical$/],
    [['-H', 'x', '-a', 'u:p'], undefined],
    [['-H', 'x', '-a', 'u:p', '--bearer-env', 'T'], /--authorization and --bearer-env$/],
    [['-H', 'x', '--auth-file', 'f', '--auth-env', 'E'], /--auth-file and --auth-env$/],
    [['-H', 'x', '-a', 'u:p', '-b', 'u:p'], undefined],
    [['-H', 'x', '-r', 'a', '-R', 'a'], undefined],
    [['-H', 'x', '-N', '-s', 'a'], /^-N /],
    [['-H', 'x', '-N', '--not-string', 'a'], /^-N /],
    [['-H', 'x', '-N', '-R', 'a'], /^-N /],
    [['-H', 'x', '-N', '-m', '1'], /^-N /],
    [['-H', 'x', '-N', '-d', 'a'], undefined],
    [['-H', 'x', '-j', 'HEAD', '-r', 'a'], /HEAD/],
    [['-H', 'x', '-j', 'head', '-s', 'a'], /HEAD/],
    [['-H', 'x', '-j', 'HEAD'], undefined],
    [['-H', 'x', '-u', 'http://y/', '--http-version', '2'], /^HTTP\/2 .* -u/],
    [['-H', 'x', '-C', '30,14'], undefined],
    [['-H', 'x', '-C', '14,30'], days],
    [['-H', 'x', '-J', 'cert'], pair],
    [['-H', 'x', '-K', 'key'], pair],
    [['-H', 'x', '-J', 'cert', '-K', 'key'], undefined],
  ])('%j: %s', (argv, expected) => {
    expectComplaint(validateHttp(httpGiven(...argv)), expected)
  })
})

describe('TCP', () => {
  test.each<Case>([
    [['-H', 'x', '-p', '25'], undefined],
    [['-p', '25'], undefined],
    [['-H', 'x'], /-p PORT$/],
    [['192.0.2.10:25'], undefined],
    [['-H', 'x', '-p', '25', '-A'], undefined],
    [['-H', 'x', '-p', '25', '-A', '-e', '220'], undefined],
    [['-H', 'x', '-p', '25', '-d', '9.9'], undefined],
    [['-H', 'x', '-p', '25', '-d', '10'], /^-d 10 .* -t 10$/],
    [['-H', 'x', '-p', '25', '-w', '3', '-c', '2'], order],
    [['-H', 'x', '-p', '25', '-D', '14,30'], days],
    [['-H', 'x', '-p', '25', '-K', 'key'], pair],
  ])('%j: %s', (argv, expected) => {
    expectComplaint(validateTcp(tcpGiven(...argv)), expected)
  })
})

describe('the words of a command definition', () => {
  const vip = '192.0.2.10'

  test.each<[string[], object]>([
    [['-I', vip, ''], { hostname: undefined }],
    [['-H', '', '-I', vip, '-a', ''], { hostname: undefined, authorization: undefined }],
    [['-H', vip, '-I', vip, '-H www.example.com'], { hostname: { host: 'www.example.com' } }],
    [['-H', vip, '-u http://www.example.com/'], { url: 'http://www.example.com/' }],
    [['--tcp', '--ssl', '-D', '', '-H', vip, '-p', '443'], { ssl: true, certificate: undefined }],
    [['--udp', '-H', vip, '-p', '7', '-s', '', '-e', ''], { send: '', expect: [] }],
  ])('accepts %j', (argv, values) => {
    expect(readCall(check, argv)).toMatchObject({ values })
  })

  test.each<[string[], RegExp]>([
    [[''], /^the host is missing/],
    [['-H', ''], /^-H: '' is not/],
    [['-H', vip, '-I', ''], /^-I: '' is not/],
    [['-H', vip, '-p', ''], /^-p: '' is not/],
    [['-H', vip, '-S', '-C', ''], /^-C: '' is not/],
    [['-H', vip, '-I', vip, '/health'], /use -u for the path/],
    [['-H', 'a.example.com', '-I', vip, '-H', 'b.example.com'], /^-H is used 2 times/],
    [['-H', vip, '-u', 'http://user:secret@www.example.com/'], /^-u: (?!.*secret)/],
    [['--tcp', '-p', '25', ''], /^--hostname: '' is not/],
    [['--tcp', '-H', vip, '-p', '443', '-D', ''], /^-D: '' is not/],
  ])('refuses %j', (argv, reason) => {
    expect(readCall(check, argv)).toMatchObject({ exitCode: 3, reason: expect.stringMatching(reason) })
  })
})
