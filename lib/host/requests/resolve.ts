import { type Deadline, raceDeadline } from '@lvs/plugin'
import { quoteWord } from '@lvs/plugin/text'
import { parseAddress } from '#addresses/address.ts'
import { inspect } from '#findings/action.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'

/**
 * The addresses of a host, in the order of the system's resolver. For an address, that address itself.
 * @param family only addresses of this family
 */
export async function resolve(
  host: string,
  family: 4 | 6 | undefined,
  deadline: Deadline,
): Promise<Outcome<string[]>> {
  const literal = parseAddress(host)
  if (literal !== undefined) {
    if (family === undefined || literal.family === family) return success([literal.text])
    return failure('unresolved', `not an IPv${family} address`)
  }
  const answers = lookupCache.getOrInsertComputed(deadline, () => new Map())
  return answers.getOrInsertComputed(`${host} ${family ?? 'any'}`, () => lookUp(host, family, deadline))
}

/**
 * Resolves the host and calls `ask` with its addresses in turn.
 * As in check_tcp, the next address is tried only if one refuses or is unreachable.
 */
export async function tryEachAddress<T>(
  { host, family }: { readonly host: string; readonly family?: 4 | 6 },
  deadline: Deadline,
  ask: (address: string) => Promise<Outcome<T>>,
): Promise<Outcome<T>> {
  const addresses = await resolve(host, family, deadline)
  if (!addresses.ok) return addresses
  let last: Failure = failure('unresolved', 'the name has no address')
  for (const address of addresses.value) {
    const attempt = await ask(address)
    if (attempt.ok || !['refused', 'unreachable'].includes(attempt.kind)) return attempt
    last = attempt
  }
  return last
}

type Addresses = Promise<Outcome<string[]>>

/** The lookups of each check run. A check resolves a name once, however many connections it opens. */
const lookupCache = new WeakMap<Deadline, Map<string, Addresses>>()

async function lookUp(host: string, family: 4 | 6 | undefined, deadline: Deadline): Addresses {
  const { lookup } = await import('node:dns')
  const fail = (text: string) =>
    failure('unresolved', text, [inspect('Check the name', `getent hosts ${quoteWord(host)}`)])
  // Nothing can stop the thread of a lookup: lib/checks/runtime/main.ts exits without waiting for it.
  const expire = () => fail(`the name was not resolved within ${deadline.seconds} s`)
  return raceDeadline<Outcome<string[]>>(deadline, expire, settle => {
    lookup(host, { all: true, family: family ?? 0, order: 'verbatim' }, (error, found) => {
      if (error === null) return settle(success(found.map(address => address.address)))
      const why = error.code === 'EAI_AGAIN' ? 'the name servers do not answer' : 'the name has no address'
      settle(fail(`${why} (${error.code})`))
    })
  })
}
