import { expect, test, vi } from 'vitest'
import { check } from '../../../lib/checks/ipvs-drift/check.ts'
import { run } from '../../../lib/plugin/run/run.ts'
import { countSteps } from '../../support/count-steps.ts'
import { makeHost } from '../../support/drift.ts'
import { kernel, real, titles, virtual } from './situations.ts'

// With this call, the file gets a process of its own, which countSteps() needs.
vi.setConfig({ testTimeout: 120_000 })

const range = (length: number, start = 0): number[] => Array.from({ length }, (_, at) => start + at)
const address = (host: number): string => `10.${host >> 16}.${(host >> 8) & 255}.${host & 255}`
const repeat = (size: number, write: (at: number) => string): string => range(size).map(write).join('')

function configure(port: number, hosts: readonly number[], ...lines: string[]): string {
  return virtual(
    `192.0.2.10 ${1000 + port}`,
    ...lines,
    ...hosts.map(host => real(`${address(host)} 80`)),
  ).replace('lb_kind DR', 'lb_kind NAT')
}

function load(port: number, hosts: readonly number[], weight = (_host: number): number => 1): string {
  const servers = hosts.map(host => `${address(host)}:80 -m -w ${weight(host)}`)
  return kernel(`-t 192.0.2.10:${1000 + port} -s rr`, ...servers)
}

/** keepalived.conf and the IPVS table. Both grow in proportion to `size`. */
const shapes: Readonly<Record<string, (size: number) => readonly [config: string, table: string]>> = {
  'most real servers differ': size => [
    repeat(size, at => configure(at, range(2, 2 * at))),
    repeat(size, at => load(at, range(3, 3 * at))),
  ],
  'each virtual server lacks a real server': size => [
    repeat(size, at => configure(at, range(2, 2 * at))),
    repeat(size, at => load(at, [2 * at])),
  ],
  'all real servers are missing': size => [
    repeat(size, at => configure(at, [at])),
    repeat(size, at => load(at, [])),
  ],
  'all virtual servers but one are missing or stray': size => [
    repeat(size, at => configure(at, [at])),
    repeat(size, at => load(at + size - 1, [at])),
  ],
  'one virtual server has many missing and stray real servers': size => [
    configure(0, range(2 * size)),
    load(0, range(2 * size, size)),
  ],
  'one large virtual server stands beside many small ones': size => [
    configure(size, range(size)) + repeat(size, at => configure(at, [size + at])),
    load(size, [0]) + repeat(size, at => load(at, [size + at])),
  ],
  'each real server has another wrong weight': size => [
    configure(0, range(size)),
    load(0, range(size), host => host + 2),
  ],
  'two virtual servers lack the same real servers': size => [
    repeat(2, at => configure(at, range(size))),
    repeat(2, at => load(at, [0])),
  ],
  'two virtual servers have the same real servers with weight 0': size => [
    repeat(2, at => configure(at, range(size))),
    repeat(2, at => load(at, range(size), host => Number(host === 0))),
  ],
  'real servers that should be drained have a weight': size => [
    configure(0, range(size)).replaceAll('TCP_CHECK', 'weight 0\nTCP_CHECK'),
    load(0, range(size)),
  ],
  'all virtual servers lack a real server that passes its health check': size => [
    repeat(size, at => configure(at, [0, 1])),
    repeat(size, at => load(at, [1])),
  ],
  'the sorry server is also a real server': size => [
    repeat(size, at => configure(at, [0, 1], `sorry_server ${address(0)} 80`)),
    repeat(size, at => load(at, [0])),
  ],
  'keepalived has chosen the firewall marks': size => [
    `global_defs {\nnftables_ipvs\n}\n${repeat(size, at => `virtual_server_group G${at} {\n192.0.2.10 ${1000 + at}\n}\n${virtual(`group G${at}`, real(`${address(at)} 80`))}`)}`,
    repeat(size, at => kernel(`-f ${100_000 + at} -s rr`, `${address(at + size - 1)}:80`)),
  ],
}

test.each(Object.entries(shapes))('the work grows in proportion to the input: %s', async (_, shape) => {
  const measure = (size: number): Promise<number> => {
    const [config, stdout] = shape(size)
    const { argv, probes } = makeHost({
      config,
      files: { '/proc/net/ip_vs': titles },
      commands: { 'ipvsadm -Sn': { stdout } },
      answers: { [`${address(0)}:80`]: '', [`${address(1)}:80`]: '' },
    })
    return countSteps(async () => {
      const words = [...argv, '--ipvsadm', '--per-service', '-t', '3']
      const result = await run(check, words, new AbortController().signal, { probes, colour: false })
      expect(result.stdout).toMatch(/^IPVS DRIFT (?:WARNING|CRITICAL)/)
    })
  }
  const [small, large] = [await measure(100), await measure(800)]
  expect(large / small).toBeLessThan(8.5)
})
