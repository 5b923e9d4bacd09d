import type { Remedies, Remedy, Step } from '../../../../core/remedy.ts'
import type { Rules } from '../../../../core/rule.ts'

/** The remedy of a mistake in keepalived.conf, without the steps that all of them have in common. */
export interface Mistake {
  readonly means: string
  /** What to look at besides the line itself. */
  readonly confirm?: readonly Step[]
  readonly fix: string | readonly (string | Step)[]
  /**
   * How keepalived gets the new file: by a reload, unless this is set. After some mistakes it has ended or hangs, and
   * has to restart. Others need no change of its configuration.
   */
  readonly load?: 'restart' | 'nothing'
  /** What to do after that. */
  readonly afterwards?: readonly Step[]
  readonly never?: string
}

/** Adds the common steps: find the line, change it, test the file, load it. */
export function completeRemedies<R extends Rules>(
  rules: R,
  mistakes: Readonly<Record<keyof R & string, Mistake>>,
): Remedies<R> {
  const remedies = Object.entries<Mistake>(mistakes).map(([rule, mistake]) => {
    const { means, confirm = [], fix, load = 'reload', afterwards = [], never } = mistake
    const isReported = rules[rule]?.silence === undefined
    const remedy: Remedy = {
      means,
      confirm: [showLine, ...(isReported ? [testFile] : []), ...confirm],
      fix: [...[fix].flat().map(toStep), testAgain, ...loadSteps[load], ...afterwards],
      never,
    }
    return [rule, remedy] as const
  })
  return Object.fromEntries(remedies) as Remedies<R>
}

function toStep(step: string | Step): Step {
  return typeof step === 'string' ? { text: step } : step
}

const showLine: Step = { run: 'check_keepalived_config -v', text: 'It shows the line, and a hint.' }

/** This does not touch the keepalived that runs. */
const testFile: Step = {
  run: 'keepalived -t -f /etc/keepalived/keepalived.conf',
  text: 'keepalived reports the same.',
}

export const testAgain: Step = {
  run: 'check_keepalived_config -v',
  text: 'The problem must be gone, on the other director too.',
}

export const loadSteps: Readonly<Record<'reload' | 'restart' | 'nothing', readonly Step[]>> = {
  reload: [{ run: 'systemctl reload keepalived', text: 'Reload the director that is BACKUP first.' }],
  restart: [
    {
      run: 'systemctl restart keepalived',
      text: 'Restart the director that is BACKUP first. This also removes VIPs that keepalived has left behind.',
    },
  ],
  nothing: [],
}

export function table(text: string): Step {
  return { run: 'ipvsadm -Ln', text }
}

export function addresses(text: string): Step {
  return { run: 'ip -br address show', text }
}

export function log(text: string): Step {
  return { run: 'journalctl -u keepalived -n 100 --no-pager', text }
}

export function adverts(text: string): Step {
  return { run: 'tcpdump -nn -v -c 20 -i IFACE ip proto 112 or ip6 proto 112', text }
}

export function showVip(text: string): Step {
  return { run: 'ip address show to VIP', text }
}

export function showCpuTime(text: string): Step {
  return { run: 'ps -C keepalived -o pid,ppid,time,stat,args', text }
}

export const showVersion: Step = {
  run: 'keepalived --version',
  text: 'It shows which version reads the file.',
}

export const keepalivedRuns: Step = {
  run: 'systemctl status keepalived',
  text: 'It shows whether keepalived still runs.',
}

/** These mistakes also end a keepalived that reloads. If its VRRP process ends by them, its VIPs stay bound (2.2.7). */
export const neverLoad =
  'Do not reload keepalived with this mistake: it ends at once, and may leave its VIPs bound, so that both directors answer for them. With reload_check_config in global_defs, keepalived refuses such a reload.'

export const showAccess = (file: string): Step => ({
  run: 'namei -l FILE',
  text: `FILE is ${file}. Look for a folder that the user of the check may not enter, or a file that it may not read.`,
})

export const checkJob: Step = {
  text: 'Check whether the job that makes the copy still runs, and where it writes its errors.',
}
