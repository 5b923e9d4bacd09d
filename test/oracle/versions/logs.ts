import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { LogLine } from '../../../lib/host/log/parse/event.ts'
import { parseText } from '../../../lib/host/log/parse/parse-text.ts'
import type { Who } from './scene.ts'

const fixtures = fileURLToPath(new URL('../../fixtures/versions/', import.meta.url))

/** The versions of keepalived with recorded logs: `2.2.7`, `2.3.3`, … */
export const versions: readonly string[] = readdirSync(fixtures, { withFileTypes: true })
  .filter(entry => entry.isDirectory())
  .map(({ name }) => name)
  .toSorted((one, another) => one.localeCompare(another, 'en', { numeric: true }))

/** All recorded scenes of a version. */
export function scenesOf(version: string): readonly string[] {
  return readdirSync(`${fixtures}${version}`)
    .filter(name => name.endsWith('.log'))
    .map(name => name.slice(0, -'.log'.length))
}

/** What one host has logged in a scene: `linesOf('2.4.3', 'auth-pass', 'd2')`. */
export function linesOf(version: string, scene: string, host: Who): readonly LogLine[] {
  const own = readLog(version, scene)
    .split('\n')
    .filter(line => line.split(' ')[4] === host)
  return parseText(own.join('\n'), recordingClock).lines
}

/** The log of all hosts of a scene. */
export function readLog(version: string, scene: string): string {
  return readFileSync(`${fixtures}${version}/${scene}.log`, 'utf8')
}

/** The different messages in a log, each with its host: without times, numbers of processes and repetitions. */
export function messagesOf(log: string): string[] {
  const messages = log
    .split('\n')
    .filter(line => line !== '')
    .map(line => line.slice('Jan  1 00:00:00 '.length).replace(/\[\d+\]:|pid=\d+/g, ''))
  return [...new Set(messages)].toSorted()
}

/** Each recording begins at 2026-01-01T00:00:00Z. */
const recordingClock = { now: Date.parse('2026-01-01T00:10:00Z'), offsets: [0] }
