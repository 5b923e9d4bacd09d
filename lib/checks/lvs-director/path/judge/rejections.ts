import { elsewhere, fix, hostAt, orElse } from '@lvs/host/findings'
import { count, joinWords, type Phrase, say } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import type { DirectorView } from '../../director-view.ts'
import { type Bottleneck, isNotResent, type MtuRejections, minRejectedPackets } from '../facts.ts'
import { report } from '../rules.ts'

/** The bytes of the headers of IP and TCP. */
const headers = { 4: 40, 6: 60 } as const
/**
 * Bytes to subtract from the MSS for a tunnel.
 * GUE and GRE need a few bytes more than IP in IP, but /proc does not show the type of a tunnel.
 */
const tunnelMarginBytes = 20

/** Reports that path MTU discovery fails: connections open and short requests pass, but each large packet is rejected again. */
export function judgeRejections({ facts }: DirectorView): Finding[] {
  return (facts.path?.rejections ?? [])
    .filter(rejection => rejection.rejected >= minRejectedPackets && isNotResent(rejection))
    .map(reportRejections)
}

function reportRejections(rejections: MtuRejections): Finding {
  const { of, family, link, mtu, setBy, services, rejected, passed, seconds } = rejections
  const names: string = joinWords(
    services.map(service => service.replace(/^TCP /, '')),
    2,
  )
  const isUpload: boolean = of === 'requests'
  const [transfers, senders] = isUpload ? ['uploads to', 'clients'] : ['downloads from', 'the real servers']
  const text = say`${transfers} ${names} hang: large packets exceed the MTU of ${nameBottleneck(rejections)} (${mtu}), but ${senders} do not send smaller ones`
  const error: string = family === 6 ? 'ICMPv6 "packet too big"' : 'ICMP "fragmentation needed"'
  const mss: number = mtu - headers[family] - (setBy === 'tunnel' ? tunnelMarginBytes : 0)
  return report('large-packets-rejected', text, {
    about: { services },
    values: { mtu, setBy, mss, rejected, interface: link },
    details: [
      `the director has rejected ${count(rejected, 'packet')} in ${seconds} s, and only ${count(passed, 'byte')} have passed`,
    ],
    actions: [
      elsewhere(fix(`Let the firewalls between the director and ${senders} accept ${error}`)),
      orElse(elsewhere(fix(`Limit the MSS to ${mss} on each real server`))),
    ],
  })
}

function nameBottleneck({ of, address, link, setBy }: Bottleneck): Phrase | string {
  return setBy === 'link' ? link : say`the ${setBy} to ${of === 'requests' ? hostAt(address) : address}`
}
