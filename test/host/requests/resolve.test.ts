import type { LookupAddress, LookupAllOptions } from 'node:dns'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { inspect } from '../../../lib/host/findings/action.ts'
import { resolve } from '../../../lib/host/requests/resolve.ts'
import { makeManualDeadline, within } from '../../support/deadline.ts'

type Answer = (error: { code: string } | null, found?: readonly LookupAddress[]) => void

/** Replaces the resolver of the system, so that no query leaves this machine. Without an answer, it is silent. */
const lookup = vi.hoisted(() => vi.fn<(host: string, options: LookupAllOptions, answer: Answer) => void>())
vi.mock('node:dns', () => ({ lookup }))
beforeEach(() => void lookup.mockReset())

describe('an address needs no name server, and gets its canonical form', () => {
  test.each([
    ['192.0.2.10', undefined, ['192.0.2.10']],
    ['192.0.2.10', 4, ['192.0.2.10']],
    ['2001:DB8:0:0::10', undefined, ['2001:db8::10']],
    ['fe80::1%eth0', 6, ['fe80::1%eth0']],
  ] as const)('%s, family %s: %j', async (host, family, addresses) => {
    expect(await within(5, deadline => resolve(host, family, deadline))).toEqual({
      ok: true,
      value: addresses,
    })
    expect(lookup).not.toHaveBeenCalled()
  })

  test.each([
    ['192.0.2.10', 6],
    ['2001:db8::10', 4],
  ] as const)('%s has no address of family %s', async (host, family) => {
    const outcome = await within(5, deadline => resolve(host, family, deadline))
    const text = expect.stringContaining(`IPv${family}`)
    expect(outcome).toMatchObject({ ok: false, kind: 'unresolved', text })
  })
})

describe('names', () => {
  const name = 'vip.example.com'
  const hint = [inspect('Check the name', `getent hosts ${name}`)]
  const found = [
    { address: '2001:db8::10', family: 6 },
    { address: '192.0.2.10', family: 4 },
  ]

  test.each([
    [undefined, ['2001:db8::10', '192.0.2.10']],
    [4, ['192.0.2.10']],
    [6, ['2001:db8::10']],
  ] as const)('family %s: %j, in the order of the resolver', async (family, addresses) => {
    lookup.mockImplementation((_, asked, answer) =>
      answer(
        null,
        found.filter(each => asked.family === 0 || asked.family === each.family),
      ),
    )
    expect(await resolve(name, family, makeManualDeadline())).toEqual({ ok: true, value: addresses })
    expect(lookup.mock.calls).toMatchObject([[name, { all: true, order: 'verbatim' }, expect.any(Function)]])
  })

  test.each([
    ['ENOTFOUND', 'the name has no address (ENOTFOUND)'],
    ['EAI_AGAIN', 'the name servers do not answer (EAI_AGAIN)'],
  ])('%s: %s, and the hint is a command', async (code, text) => {
    lookup.mockImplementation((_, __, answer) => answer({ code }))
    const outcome = await resolve(name, undefined, makeManualDeadline())
    expect(outcome).toEqual({ ok: false, kind: 'unresolved', text, hint })
  })

  test('a check resolves a name once, however often it needs it. The next check asks again', async () => {
    lookup.mockImplementation((_, __, answer) => answer(null, found))
    const deadline = makeManualDeadline()
    await resolve(name, undefined, deadline)
    await resolve(name, undefined, deadline)
    expect(lookup).toHaveBeenCalledTimes(1)
    await resolve(name, undefined, makeManualDeadline())
    expect(lookup).toHaveBeenCalledTimes(2)
  })

  const late = { ok: false, kind: 'unresolved', text: 'the name was not resolved within 10 s', hint }

  test('a check does not wait for a silent resolver after its deadline', async () => {
    const end = new AbortController()
    lookup.mockImplementation(() => end.abort())
    expect(await resolve(name, undefined, { ...makeManualDeadline(), signal: end.signal })).toEqual(late)
  })

  test('a check that was stopped does not ask', async () => {
    const stopped = { ...makeManualDeadline(), signal: AbortSignal.abort() }
    expect(await resolve(name, undefined, stopped)).toEqual(late)
    expect(lookup).not.toHaveBeenCalled()
  })
})
