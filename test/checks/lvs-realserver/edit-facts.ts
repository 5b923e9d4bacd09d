import { readFileSync } from 'node:fs'
import type { LocalServerFacts, SocketFacts } from '../../../lib/checks/lvs-realserver/facts.ts'
import { parseIptablesSave } from '../../../lib/host/firewall/parse/iptables.ts'
import type { Interface, InterfaceAddress } from '../../../lib/host/network/parse/interface.ts'
import { type Failure, type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import { savedFacts } from '../../support/scenario.ts'

// The scenes are what -vvv printed in a real cluster with IPVS, as a user without privileges.

/** Facts that a test may edit. */
type Editable<T> = T extends Failure
  ? T
  : T extends object
    ? { -readonly [Key in keyof T]: Editable<T[Key]> }
    : T

/** One change of a scene. */
export type Edit = (facts: Editable<LocalServerFacts>) => void

export const vip = '10.99.0.100'
export const vip6 = 'fd99::100'

/** The facts of a scene, with these changes. */
export function scene(name: string, ...edits: readonly Edit[]): { readonly local: LocalServerFacts } {
  const { local } = JSON.parse(readFileSync(`${savedFacts}/check_lvs_realserver/${name}.json`, 'utf8'))
  for (const edit of edits) edit(local)
  return { local }
}

/** The value of an outcome that the scene has. */
export function known<T>(outcome: Outcome<T> | undefined): T {
  if (outcome?.ok !== true) throw new Error('the scene has no such value')
  return outcome.value
}

export const editInterface =
  (name: string, about: Partial<Interface> | ((found: Editable<Interface>) => void)): Edit =>
  ({ interfaces }) => {
    const found = known(interfaces).find(each => each.name === name)
    if (found === undefined) throw new Error(`the scene has no ${name}`)
    if (typeof about === 'function') about(found)
    else Object.assign(found, about)
  }

export const addAddress = (name: string, address: string, about: Partial<InterfaceAddress> = {}): Edit =>
  editInterface(name, ({ addresses }) => {
    const family = address.includes(':') ? 6 : 4
    const prefix = family === 6 ? 128 : 32
    const state = { scope: 'global', label: undefined, tentative: false, dadFailed: false }
    addresses.push({ family, address, prefix, ...state, ...about })
  })

export const editAddress = (name: string, address: string, about: Partial<InterfaceAddress>): Edit =>
  editInterface(name, ({ addresses }) => {
    Object.assign(addresses.find(each => each.address === address) ?? {}, about)
  })

/** Without a link nobody is asked for a VIP there. */
export const unplug =
  (name: string, flags: readonly string[]): Edit =>
  facts => {
    editInterface(name, { flags, operstate: 'DOWN' })(facts)
    for (const each of Object.keys(facts.facing)) facts.facing[each] = []
  }

/** ARP settings of an interface, each as [all, own]. */
export const setArp =
  (name: string, ignore: readonly [number, number], announce: readonly [number, number] = [2, 0]): Edit =>
  ({ arp }) => {
    const setting = known(arp).find(each => each.interface === name)
    if (setting === undefined) throw new Error(`the scene has no ${name}`)
    setting.ignore = { all: ignore[0], own: ignore[1] }
    setting.announce = { all: announce[0], own: announce[1] }
  }

/** Port 80 is open on these addresses, and on no other. */
export const listenOn =
  (...addresses: readonly string[]): Edit =>
  ({ sockets }) => {
    known(sockets).sockets = addresses.map(address => ({
      protocol: 'TCP',
      family: address.includes(':') ? 6 : 4,
      address,
      port: 80,
    }))
  }

/** What a connection from this host came to, by endpoint. */
export const connections =
  (asked: SocketFacts['asked']): Edit =>
  ({ sockets }) => {
    known(sockets).asked = { ...asked }
  }

/** Only these VIPs are expected. */
export const expectOnly =
  (...vips: readonly string[]): Edit =>
  ({ expected }) => {
    const value = known(expected)
    value.targets = value.targets.filter(each => each.vip !== undefined && vips.includes(each.vip))
  }

/** A chain of iptables with these rules, as `iptables-save` prints it. */
export const filterWith =
  (rules: string | readonly string[], chain = 'INPUT', table = 'filter', family: 4 | 6 = 4): Edit =>
  facts => {
    const lines = [rules].flat().map(rule => `-A ${chain} ${rule}\n`)
    const ruleset = parseIptablesSave(`*${table}\n:${chain} ACCEPT [0:0]\n${lines.join('')}COMMIT\n`, family)
    facts.firewall = success({
      asked: ['iptables-save'],
      ruleset: ruleset ?? [],
    }) as typeof facts.firewall
  }

/** Replaces facts, or leaves them out. */
export const replace =
  (about: { readonly [Key in keyof LocalServerFacts]?: unknown }): Edit =>
  facts => {
    Object.assign(facts, about)
  }
