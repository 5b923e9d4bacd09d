import { expect, test, vi } from 'vitest'
import { type FirewallProbes, runFirewallProgram } from '../../../../lib/host/firewall/probe/program.ts'
import { success } from '../../../../lib/host/probes/outcome.ts'
import type { Deadline } from '../../../../lib/plugin/run/deadline.ts'

test('checks that share the output of a program parse it once', async () => {
  const print = (stdout: string) =>
    success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false })
  const parse = vi.fn((stdout: string) => stdout)
  const ask = (answer: ReturnType<typeof print>) => {
    const probes = {
      command: async () => answer,
      findProgram: async () => success('/usr/sbin/iptables-save'),
    }
    return runFirewallProgram(['iptables-save'], parse, probes as unknown as FirewallProbes, {} as Deadline)
  }
  const shared = print('old')
  const answers = [await ask(shared), await ask(shared), await ask(print('new'))]
  expect(answers).toEqual(['old', 'old', 'new'].map(each => success(each)))
  expect(parse).toHaveBeenCalledTimes(2)
})
