import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import { quoteWord } from '../../../lib/plugin/text/shell-word.ts'
import { type Answers, typeAsAdmin } from '../../docs/admin.ts'
import type { BootedHost } from '../../support/hosts/systemd.ts'

/** Vitest only prints a failure at the end, so each play has a log here. */
const logFolder: string = fileURLToPath(new URL('../../../node_modules/.cache/classic-week', import.meta.url))

/** ssh knows each host only by its name. */
const answers: Answers = [[/\(yes\/no\S*\)\? $/, 'yes']]

/** Types commands on the monitoring host, and counts them for each task. */
export class Administrator {
  readonly counts = new Map<string, number>()
  /** When the last command began. */
  lastStart: Date = new Date()
  private readonly monitor: BootedHost
  private readonly logFile: string
  private task: string = ''

  constructor(monitor: BootedHost, play: string) {
    this.monitor = monitor
    this.logFile = `${logFolder}/${play}.log`
    mkdirSync(logFolder, { recursive: true })
    writeFileSync(this.logFile, '')
  }

  begin(task: string): void {
    this.task = task
    this.counts.set(task, 0)
    this.log(`=== ${task}`)
  }

  /** Returns the screen. */
  async type(command: string, expectedCode: number = 0): Promise<string> {
    this.counts.set(this.task, (this.counts.get(this.task) ?? 0) + 1)
    this.lastStart = new Date()
    this.log(`$ ${command}`)
    const show = (part: string): void => appendFileSync(this.logFile, part.replaceAll('\r', ''))
    const { exitCode, screen } = await typeAsAdmin(this.monitor, command, answers, show)
    this.log(`exit ${exitCode}`)
    expect(exitCode, `${command}\n${screen}`).toBe(expectedCode)
    return screen
  }

  typeOn(host: string, command: string): Promise<string> {
    return this.type(`ssh -qt ${host} ${quoteWord(command)}`)
  }

  log(text: string): void {
    appendFileSync(this.logFile, `[${new Date().toISOString().slice(11, 19)}] ${text}\n`)
  }

  describeCounts(): string {
    return [...this.counts].map(([task, count]) => `${String(count).padStart(3)} ${task}`).join('\n')
  }
}
