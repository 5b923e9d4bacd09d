import { readdirSync, readFileSync } from 'node:fs'

/**
 * Chooses the processor with the fewest guests. The kernel of a guest and its processes take turns. On two processors each turn
 * would wake up the other processor, which takes up to eight times as long.
 * @param taken the processor of each guest that runs, also of other processes
 */
export function chooseProcessor(taken: readonly number[]): number {
  const countGuests = (processor: number): number => taken.filter(each => each === processor).length
  return processors().toSorted((one, other) => countGuests(one) - countGuests(other))[0] ?? 0
}

/** The processors that this process may use. The kernel lists them as 0-1 or 0,2-3. */
function processors(): number[] {
  const [, list = '0'] =
    /^Cpus_allowed_list:\s*(\S+)/m.exec(readFileSync('/proc/self/status', 'latin1')) ?? []
  return list.split(',').flatMap(range => {
    const [first = 0, last = first] = range.split('-').map(Number)
    return Array.from({ length: last - first + 1 }, (_, index) => first + index)
  })
}

/** The CPU time of a group of processes, with that of the children that have ended. */
export function sumCpuSeconds(group: number | undefined): number {
  const ticks: number[] = readdirSync('/proc').flatMap(name => {
    // After the name: the group is the third field, and the four times begin at the twelfth.
    const fields: number[] = readStat(name).replace(/.*\) /s, '').split(' ').map(Number)
    return fields[2] === group ? fields.slice(11, 15) : []
  })
  return ticks.reduce((sum, each) => sum + each, 0) / ticksPerSecond
}

const ticksPerSecond: number = 100

function readStat(pid: string): string {
  try {
    return readFileSync(`/proc/${pid}/stat`, 'latin1')
  } catch {
    // It is not a process, or it has ended.
    return ''
  }
}
