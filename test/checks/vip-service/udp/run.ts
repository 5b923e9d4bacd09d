import { startVipService } from '../../../support/vip-service.ts'

export interface Seen {
  /** `CRITICAL refused`, or `OK`. */
  readonly verdict: string
  readonly text: string
  readonly values: Readonly<Record<string, unknown>>
  readonly stdout: string
}

/** Runs the check with its real probes, against a server on the loopback. */
export async function runAt(host: string, port: number, words: string): Promise<Seen> {
  const argv: string[] = ['-H', host, '-p', String(port), ...words.trim().split(' '), '--output=json', '-vvv']
  const { stdout } = await startVipService(argv)
  if (!stdout.startsWith('{')) return { verdict: 'UNKNOWN', text: stdout, values: {}, stdout }
  const { state, text, finding } = JSON.parse(stdout)
  const hasRule: boolean = state !== 'OK' || finding.advice === true
  return { verdict: hasRule ? `${state} ${finding.rule}` : state, text, values: finding.values, stdout }
}

/** A keepalived.conf with one virtual server and one real server, both on 127.0.0.1. */
export function writeConfig(port: number, checker: string, protocol = 'UDP'): string {
  const lines: string = checker.replaceAll('; ', '\n')
  return `virtual_server 127.0.0.1 ${port} {\nlb_algo rr\nlb_kind DR\nprotocol ${protocol}\nreal_server 127.0.0.1 ${port} {\n${lines}\n}\n}\n`
}
