import { formats } from '#probes/formats.ts'
import { type Outcome, success } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { readKernelFile } from '#probes/sources.ts'
import { parseNetDev } from '../parse/parse-net-dev.ts'

/** Maximum bytes of /proc/net/dev. The line of an interface has 130 bytes. */
const limit = 16 * 1024 * 1024

/**
 * Returns the interfaces of a network namespace with their received packets, without starting a program.
 * `net` is `/proc/net`, or `/proc/PID/net` of a process.
 */
export async function readDevices(
  net: string,
  probes: Pick<Probes, 'readFile'>,
): Promise<Outcome<ReadonlyMap<string, number>>> {
  const text = await readKernelFile(`${net}/dev`, limit, formats.devices, probes)
  return text.ok ? success(parseNetDev(text.value)) : text
}
