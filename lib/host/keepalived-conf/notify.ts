import type { Model, Script } from './model.ts'
import { findProgram } from './vrrp/add-election-settings.ts'

const blockKeywords: readonly string[] = ['notify', 'notify_master']
const globalKeywords: readonly string[] = ['notify_fifo_script', 'vrrp_notify_fifo_script']

/**
 * Names the script that keepalived runs when this host gets a VIP, such as `notify_master /etc/up.sh`.
 * For an address that no instance has, the scripts of all instances count.
 */
export function findMasterScript(vip: string, { instances, syncGroups, scripts }: Model): string | undefined {
  const own = instances.filter(({ vips }) => vips.some(({ address }) => address === vip))
  const names = new Set((own.length > 0 ? own : instances).map(({ name }) => name))
  const groups = syncGroups.filter(({ members }) => members.some(({ value }) => names.has(value)))
  // The members of a sync group become MASTER together.
  for (const { value } of groups.flatMap(({ members }) => members)) names.add(value)
  const concerned = new Set([...groups, ...instances.filter(({ name }) => names.has(name))])
  const blocks = [...instances, ...syncGroups].toSorted((one, other) => one.mark.line - other.mark.line)
  // A script does not name its block, so it belongs to the last block that begins above it in its file.
  const isConcerned = ({ mark }: Script): boolean => {
    const block = blocks.findLast(block => block.mark.file === mark.file && block.mark.line <= mark.line)
    // A line in an included file may belong to any block.
    return block === undefined || concerned.has(block)
  }
  const found: Script | undefined = scripts.find(
    script =>
      globalKeywords.includes(script.keyword) ||
      (blockKeywords.includes(script.keyword) && isConcerned(script)),
  )
  return found && `${found.keyword} ${findProgram(found) ?? 'script'}`
}
