/** Replaces the names of vmacs in keepalived.conf with those that they have in the kernel. */

import { familyOf } from '@lvs/host/addresses'
import { type Interface, readInterfaces, readVirtualMac } from '@lvs/host/network'
import { forFirstReading, type Outcome, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { ExpectedFacts, ExpectedInstance } from '../facts.ts'

/**
 * Replaces the expected names of the vmacs with the actual ones.
 * keepalived keeps the name of a vmac that exists already, for example at a reload, so only the kernel knows it.
 */
export async function renameVmacs(
  expected: Outcome<ExpectedFacts>,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<ExpectedFacts>> {
  if (!expected.ok || expected.value.netNamespace !== undefined) return expected
  const { instances } = expected.value
  if (!instances.some(({ usesVmac }) => usesVmac)) return expected
  const interfaces = await readInterfaces(forFirstReading(probes), deadline)
  if (!interfaces.ok) return expected
  return success({
    ...expected.value,
    instances: instances.map(instance => renameVmac(instance, interfaces.value)),
  })
}

function renameVmac(instance: ExpectedInstance, interfaces: readonly Interface[]): ExpectedInstance {
  const { usesVmac, ownInterface, routerId, vips } = instance
  const own = vips.find(({ device }) => device === ownInterface)
  if (!usesVmac || own === undefined) return instance
  const vmac = interfaces.find(({ mac = '', below }) => {
    const router = readVirtualMac(mac)
    return (
      below === instance.interface && router?.family === familyOf(own.address) && router.vrid === routerId
    )
  })
  if (vmac === undefined) return instance
  return {
    ...instance,
    ownInterface: vmac.name,
    vips: vips.map(vip => (vip.device === ownInterface ? { ...vip, device: vmac.name } : vip)),
  }
}
