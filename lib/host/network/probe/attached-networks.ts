import { networkInterfaces } from 'node:os'
import { networkOf } from '#addresses/subnet.ts'
import { uniqueBy } from '#data/lists.ts'

/** A network that this host reaches without a router. */
export interface AttachedNetwork {
  readonly address: string
  readonly prefix: number
}

/** Lists the networks that this host reaches without a router. Returns undefined if a sandbox hides them. */
export function listAttachedNetworks(): AttachedNetwork[] | undefined {
  try {
    const all: AttachedNetwork[] = Object.values(networkInterfaces())
      .flatMap(addresses => addresses ?? [])
      .map(({ address, cidr }) => ({ address, prefix: Number(cidr?.split('/')[1]) }))
    return uniqueBy(all, ({ address, prefix }) => networkOf(address, prefix))
  } catch {
    return undefined
  }
}
