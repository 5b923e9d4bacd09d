/**
 * With --memory, the notification state that one run passes to the next is saved in the state directory.
 * The output then contains only its timestamp (the receipt).
 */

import type { Probes } from '@lvs/host/probes'
import { openStored } from '@lvs/host/state'
import type { ClusterOptions } from '#load/options/options.ts'
import type { Finding } from '#rules/findings.ts'
import { memoryLabel, writeReceipt } from '#wire/alarm-state.ts'
import { clusterFiles, listKeys } from '#wire/stored-files.ts'

/** How many states are kept. The monitoring system may pass on an older result: it drops some results, and starts checks late. */
const maxFiles: number = 20

function writePrefix({ memory = '', about }: ClusterOptions): string {
  return `${memory.replace(/[^\w.-]/g, '_').slice(0, 100)}.${about}.`
}

/** Returns the name of the file for a receipt, such as `checked at 2026-03-14 03:12:04.123 UTC`: the prefix and its digits. */
function makeKey(receipt: string, options: ClusterOptions): string {
  return writePrefix(options) + receipt.replace(/\D/g, '')
}

/** Loads the state line that the previous run has saved instead of printing it. */
export async function loadAlarmState(options: ClusterOptions, probes: Probes): Promise<string | undefined> {
  const receipt: string | undefined = options.previous?.receipt
  if (receipt === undefined) return undefined
  return openStored(clusterFiles.pager, makeKey(receipt, options), probes).load()
}

/**
 * Saves the state line of a finding and replaces it with a receipt.
 * If the numbered services could not load it, the output keeps the line: an ugly notification is better than a lost one.
 */
export async function saveAlarmState(
  finding: Finding,
  options: ClusterOptions,
  probes: Probes,
  now: number,
): Promise<Finding> {
  if (!options.memory || !finding.memory?.startsWith(memoryLabel)) return finding
  const receipt: string = writeReceipt(now)
  const older = await listKeys(clusterFiles.pager, writePrefix(options), probes)
  // Never delete the file of the previous result. After a jump of the clock, it is not the newest.
  const last: string = makeKey(options.previous?.receipt ?? '', options)
  for (const { name } of older.slice(0, 1 - maxFiles))
    if (name !== last) await openStored(clusterFiles.pager, name, probes).remove()
  const file = openStored(clusterFiles.pager, makeKey(receipt, options), probes)
  await file.save(finding.memory)
  return file.path === undefined || (await isPrivate(file.path, probes))
    ? finding
    : { ...finding, memory: receipt }
}

/**
 * True if a file is in the /var/tmp of a unit with PrivateTmp, such as that of `serve`. Checks outside it cannot see the file.
 */
async function isPrivate(path: string, probes: Probes): Promise<boolean> {
  if (!path.startsWith('/var/tmp/')) return false
  const mounts = await probes.readFile('/proc/self/mountinfo', 16_000_000)
  return !mounts.ok || /\/systemd-private-\S+ \/var\/tmp /.test(`${mounts.value}`)
}
