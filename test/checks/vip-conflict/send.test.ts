import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import type { VipPlace } from '../../../lib/checks/vip-conflict/facts.ts'
import type { ConflictOptions } from '../../../lib/checks/vip-conflict/options.ts'
import { sendRequests } from '../../../lib/checks/vip-conflict/requests/gather/probe-vip.ts'
import { findArping } from '../../../lib/host/network/arp/send-requests.ts'
import { parseInterfaces } from '../../../lib/host/network/parse/parse-interfaces.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { within } from '../../support/deadline.ts'
import { deafProbes, onDebian } from '../../support/probes.ts'
import { lvs1, lvs2, onEth0, vip } from './lan.ts'

const capture = (name: string) =>
  readFileSync(new URL(`../../fixtures/arp/${name}.txt`, import.meta.url), 'utf8')

/** What the arping of iputils 20180629 prints if lvs2 answers first, by its second option. */
const old: Readonly<Record<string, string>> = {
  '-h': capture('old-iputils/help'),
  '-V': capture('old-iputils/version'),
  '-D': capture('old-iputils/first-answer'),
  '-s': capture('iputils/two-holders'),
  '-I': capture('iputils/two-holders'),
}

/** Sends a round from a host with these addresses and this MAC. 192.0.2.11 is a VIP too. */
async function send(place: Partial<VipPlace>, addresses: readonly string[], outputs = old, mac = lvs1) {
  const sent: string[] = []
  const probes: Probes = {
    ...deafProbes,
    thisHost: onDebian,
    command: async (_, argv) => {
      if (argv.length > 1) sent.push(argv.join(' '))
      const stdout = outputs[argv[3] ?? argv.join()] ?? ''
      return success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false })
    },
  }
  const addr_info = addresses.map(local => ({ family: 'inet', local, prefixlen: 24, scope: 'global' }))
  const eth0 = { ifindex: 2, ifname: 'eth0', flags: ['UP'], mtu: 1500, operstate: 'UP', link_type: 'ether' }
  const interfaces = success(parseInterfaces(JSON.stringify([{ ...eth0, address: mac, addr_info }])) ?? [])
  const options = { count: 3, hostname: [vip, '192.0.2.11'] } as unknown as ConflictOptions
  const round = await within(30, async deadline => {
    const arping = await findArping('arping', probes, deadline)
    const context = { options, probes, deadline, instances: [], interfaces, neighbours: [], arping }
    return sendRequests(vip, { ...onEth0, ...place }, context)
  })
  return { sent, round }
}

const [fromNowhere, fromOwn] = [`-b -c 3 -D -I eth0 ${vip}`, `-b -c 3 -s 192.0.2.1 -I eth0 ${vip}`]

describe('an arping that ignores -s 0.0.0.0', () => {
  test('finds the second owner with -D', async () => {
    expect(await send({ held: true }, ['192.0.2.1', vip])).toMatchObject({
      sent: [fromNowhere],
      round: { value: { answers: [{ mac: lvs2 }] } },
    })
  })

  test('silence is a complete round', async () => {
    const { round } = await send({ held: true }, [vip], { ...old, '-D': capture('old-iputils/nobody') })
    expect(round).toEqual(success({ sent: 3, answers: [], replies: 0 }))
  })

  test.each([
    ['a real server needs all answers', { onLoopback: true }, lvs1],
    ['another interface of the owner has answered first', { held: true }, lvs2],
  ])('asks again from the own address: %s', async (_, place, mac) => {
    expect(await send(place, ['192.0.2.1'], old, mac)).toMatchObject({
      sent: [fromNowhere, fromOwn],
      round: { value: { replies: 6 } },
    })
  })

  test('never sends from another VIP', async () => {
    expect(await send({}, ['192.0.2.11'])).toMatchObject({
      sent: [fromNowhere],
      round: { value: { gap: 'first-answer' } },
    })
  })
})

test.each(['-h', '-V'])('an arping with an unknown answer to %s sends nothing', async option => {
  expect(await send({ held: true }, [vip], { ...old, [option]: 'arping 3.0' })).toMatchObject({
    sent: [],
    round: { ok: false, kind: 'malformed', hint: [{ command: 'apt-get install iputils-arping' }, {}] },
  })
})

test('silence after requests from the VIP itself proves nothing', async () => {
  const outputs = { ...old, '-V': capture('iputils/version'), '-s': capture('old-iputils/announced') }
  expect((await send({ held: true }, [vip], outputs)).round).toMatchObject({ ok: false, kind: 'malformed' })
})

test('a VIP that has just arrived on this host is a reason to ask again, not a failure', async () => {
  const { round } = await send({}, ['192.0.2.1'], { ...old, '-I': capture('old-iputils/announced') })
  expect(round).toEqual(success({ sent: 3, answers: [], replies: 0, gap: 'output' }))
})
