import type { Instance } from '../wire/answer.ts'
import { holdsFloating, listSightings } from '../wire/floating.ts'
import type { Layout } from '../wire/layout.ts'
import type { Look } from '../wire/look.ts'

interface Claim {
  readonly host: string
  readonly instance: Instance
  readonly isHeld: boolean
}

/** Which directors have a VIP, according to their agents. That includes the floating addresses of the site file. */
export class Holders {
  readonly #claims = new Map<string, Claim[]>()
  readonly #active: ReadonlySet<string>
  /** Directors that are not down; undefined if only one of them was asked. */
  readonly #alive: readonly string[] | undefined

  constructor({ layout, views, reports }: Look) {
    // The order of the answers must not decide which holder is named first.
    const names = layout.directors.map(({ name }) => name)
    const ordered = views.toSorted((one, other) => names.indexOf(one.host) - names.indexOf(other.host))
    for (const { host, instances = [] } of ordered) {
      for (const instance of instances) {
        const add = (vip: string, isHeld: boolean) =>
          this.#claims.getOrInsert(vip, []).push({ host, instance, isHeld })
        for (const vip of instance.held) add(vip, true)
        for (const vip of instance.notHeld) add(vip, false)
      }
    }
    const { floating = [] } = layout
    for (const each of floating) {
      for (const sighting of listSightings(each, ordered)) {
        const { host, instance } = sighting
        const isHeld = holdsFloating(each, sighting)
        if (isHeld === undefined) continue
        const held = isHeld || instance.role === 'MASTER' ? [each.address] : instance.held
        this.#claims.getOrInsert(each.address, []).push({ host, instance: { ...instance, held }, isHeld })
      }
    }
    const active = views.filter(
      ({ instances }) => instances?.length === 0 || instances?.some(({ held }) => held.length > 0),
    )
    this.#active = new Set([
      ...active.map(({ host }) => host),
      ...floating.flatMap(({ address }) => this.of(address)),
    ])
    const down = reports.filter(({ problems }) => problems.some(({ rule }) => rule === 'host-down'))
    const isAlive = (name: string) =>
      !down.some(({ host }) => host === name) || views.some(({ host }) => host === name)
    this.#alive = layout.isOneHost ? undefined : layout.directors.map(({ name }) => name).filter(isAlive)
  }

  of(vip: string): string[] {
    return [...new Set(this.#claimsOf(vip).flatMap(({ host, isHeld }) => (isHeld ? host : [])))]
  }

  /** The directors that have one of the VIPs. */
  ofAny({ directors, vips }: Layout): string[] {
    return directors.map(({ name }) => name).filter(name => vips.some(vip => this.of(vip).includes(name)))
  }

  /** The director has a VIP, or it does not use VRRP. */
  isActive(director: string): boolean {
    return this.#active.has(director)
  }

  /** False if no instance moves this VIP, as far as the agents know. */
  isManaged(vip: string): boolean {
    return this.#claims.has(vip)
  }

  /** Each director has said whether it has this VIP, or is down. */
  isCertain(vip: string): boolean {
    return this.#alive?.every(name => this.#claimsOf(vip).some(({ host }) => host === name)) === true
  }

  /** This director has the VIP, or nobody is known to have it and this director cannot tell. */
  mayHold(director: string, vip: string): boolean {
    const holders = this.of(vip)
    return holders.length > 0
      ? holders.includes(director)
      : !this.#claimsOf(vip).some(({ host }) => host === director)
  }

  /** No director has it, nor another VIP of its instance. */
  hasNoMaster(vip: string): boolean {
    return this.isCertain(vip) && this.#claimsOf(vip).every(({ instance }) => instance.held.length === 0)
  }

  /** The instance that moves this VIP on a director. */
  instanceOf(director: string, vip: string): Instance | undefined {
    return this.#claimsOf(vip).find(({ host }) => host === director)?.instance
  }

  #claimsOf(vip: string): readonly Claim[] {
    return this.#claims.get(vip) ?? []
  }
}
