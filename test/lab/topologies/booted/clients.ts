/** The real clients of a shape. Each sends one request after the other. */
import type { ChildProcess } from 'node:child_process'
import { createInterface } from 'node:readline'
import { spawnOn } from '../../../support/hosts/host.ts'
import { until } from '../../../support/until.ts'
import type { Clients as Result, Traffic } from '../../runner/recordings.ts'
import { type Cluster, patience } from './cluster.ts'
import { type Client, monitor } from './shape.ts'

interface Answer {
  readonly isServed: boolean
  /** Seconds since 1970. */
  readonly began: number
  readonly ended: number
}

export const pauseOf = ({ pause = 0.5 }: Client): number => pause

/** Enough to reach each server of a pool. */
const sample: number = 6

/** `read` is the pause, and it ends the loop with its input. */
const loop = `while :; do
  began=$EPOCHREALTIME
  timeout -s KILL 5 bash -e -o pipefail -c "$0" </dev/null >/dev/null 2>&1
  echo $? $began $EPOCHREALTIME
  read -t $1 || [ $? -gt 128 ] || exit
done`

/** It waits for requests, not for seconds, so a slow machine hurts no client. */
export class Clients implements Disposable {
  private readonly answers = new Map<string, Answer[]>()
  private readonly processes: ChildProcess[] = []

  constructor(cluster: Cluster) {
    for (const [name, client] of Object.entries(cluster.shape.clients)) {
      const words = [
        'env',
        'HOME=/root',
        'nice',
        '-n',
        '-10',
        'bash',
        '-c',
        loop,
        client.request,
        `${pauseOf(client)}`,
      ]
      const child: ChildProcess = spawnOn(cluster.host(monitor), words, { stdio: ['pipe', 'pipe', 'ignore'] })
      const answers: Answer[] = []
      this.answers.set(name, answers)
      this.processes.push(child)
      if (child.stdout === null) continue
      createInterface({ input: child.stdout }).on('line', line => {
        const [exitCode, began = 0, ended = 0] = line.split(' ').map(Number)
        answers.push({ isServed: exitCode === 0, began, ended })
      })
    }
  }

  /** Waits for a sample of new requests. A client that loses one of them is among the result. */
  async listFailing(): Promise<string[]> {
    const marks = [...this.answers].map(([name, all]) => ({ name, all, first: all.length }))
    const hasLost = ({ all, first }: (typeof marks)[number]) => all.slice(first).some(each => !each.isServed)
    const haveEnded = () =>
      marks.every(each => hasLost(each) || each.all.length >= each.first + sample) || undefined
    await until('the requests of the clients', haveEnded, patience)
    return marks.filter(hasLost).map(({ name }) => name)
  }

  /** Returns the clients that still fail when the time is over. */
  async waitForService(seconds: number = patience): Promise<string[]> {
    const end: number = Date.now() + seconds * 1000
    for (;;) {
      const failing: string[] = await this.listFailing()
      if (failing.length === 0 || Date.now() > end) return failing
    }
  }

  /** The requests that end during this work do not count. */
  async ignoreDuring(work: () => Promise<unknown>): Promise<void> {
    const marks = [...this.answers.values()].map(all => ({ all, first: all.length }))
    await work()
    for (const { all, first } of marks) all.length = first
  }

  /** @param failing the clients that lose requests in the end */
  summarize(failing: readonly string[]): Result {
    return rateTraffic(
      Object.fromEntries([...this.answers].map(([name, all]) => [name, summarize(all)])),
      failing,
    )
  }

  [Symbol.dispose](): void {
    for (const { stdin } of this.processes) stdin?.on('error', () => undefined).end()
  }
}

export function rateTraffic(traffic: Readonly<Record<string, Traffic>>, failing: readonly string[]): Result {
  const sum = (key: 'requests' | 'lost'): number =>
    Object.values(traffic).reduce((total, each) => total + each[key], 0)
  const result = failing.length === 0 ? 'are served' : 'fail'
  return { result, requests: sum('requests'), failed: sum('lost'), traffic, failing }
}

function summarize(all: readonly Answer[]): Traffic {
  let longest: number = 0
  let waitingSince: number | undefined
  for (const { isServed, began, ended } of all) {
    waitingSince ??= began
    longest = Math.max(longest, ended - waitingSince)
    if (isServed) waitingSince = undefined
  }
  const lost: number = all.filter(({ isServed }) => !isServed).length
  return { requests: all.length, lost, longestWait: Number(longest.toFixed(1)) }
}
