import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import type { State } from '../../../lib/plugin/result/state.ts'
import { ask } from './support.ts'

interface Service {
  state: State
  isHard: boolean
  isAcknowledged: boolean
  /** It rises with each notification, and ends with a recovery. */
  number: number
  output: string
  /** The user with the filter has had a PROBLEM since the last recovery. */
  isTold?: boolean
}

/** A judge only reads its facts and its words. Most rounds of a monitor repeat both. */
const answers = new WeakMap<Snapshot, Map<string, ReturnType<typeof ask>>>()

function askOnce(facts: Snapshot, ...words: readonly string[]): ReturnType<typeof ask> {
  return answers
    .getOrInsert(facts, new Map())
    .getOrInsertComputed(words.join('\0'), () => ask(facts, ...words))
}

/** The rules by which Nagios notifies, with sticky acknowledgements. test/integration/night plays the real one. */
export class Monitor {
  /** `PROBLEM 2 CRITICAL: …`, with the number of the service. */
  mails: string[] = []
  /** The further lines of the last mail about a problem. */
  body = ''
  readonly services = [1, 2, 3].map(
    (): Service => ({ state: 'OK', isHard: true, isAcknowledged: false, number: 0, output: '' }),
  )
  /** More options for each check. */
  words: readonly string[] = []
  /** As in Icinga 2.14: a user who only gets CRITICAL does not get it twice in a row. `mails` then has those of this user. */
  isFiltered = false
  readonly #about: string
  readonly #maxAttempts: number
  #attempts = 0

  constructor(about: string, maxAttempts = 2) {
    this.#about = about
    this.#maxAttempts = maxAttempts
  }

  /** One check of the main service, then one of each numbered service that is not late. */
  run(facts: Snapshot, late: readonly number[] = []): void {
    for (const at of [1, 2, 3].filter(each => !late.includes(each))) {
      const [main] = this.services as [Service]
      const stamp = `${main.number}${main.isTold && main.state !== 'CRITICAL' ? '/CRITICAL' : ''}`
      const previous = [main.isHard ? 'HARD' : 'SOFT', stamp, ...this.services.map(each => each.state)]
      const words = [...this.words, '--about', this.#about, '--previous', `${previous},${main.output}`]
      const { state, line, rest } = askOnce(facts, ...words, ...(at === 1 ? [] : ['--alarm', `${at}`]))
      this.accept(at, state, line, rest.join('\\n'))
    }
  }

  /** Runs until every change has had its time, and returns the new mails. */
  settle(facts: Snapshot): string[] {
    const before = this.mails.length
    for (let round = 0; round < 6; round++) this.run(facts)
    return this.mails.slice(before)
  }

  acknowledge(): void {
    for (const each of this.services) each.isAcknowledged = each.state !== 'OK'
  }

  accept(at: number, state: State, line: string, output = ''): void {
    const service = this.services[at - 1] as Service
    const was = { ...service }
    if (at === 1) this.#attempts = was.state === 'OK' ? 1 : Math.max(2, this.#attempts + 1)
    const isHard = at > 1 || state === 'OK' || this.#attempts >= this.#maxAttempts
    Object.assign(service, { state, isHard, output })
    if (state === 'OK') {
      if (was.number > 0) this.mails.push(`RECOVERY ${at}: ${line}`)
      Object.assign(service, { number: 0, isAcknowledged: false, isTold: false })
    } else if (isHard && (!was.isHard || state !== was.state) && !was.isAcknowledged) {
      service.number++
      if (this.isFiltered && (state !== 'CRITICAL' || service.isTold)) return
      service.isTold = this.isFiltered
      this.mails.push(`PROBLEM ${at} ${state}: ${line}`)
      this.body = output
    }
  }
}
