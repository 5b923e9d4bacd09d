import { readFileSync } from 'node:fs'
import { addresses, type Sample } from './generate.ts'

const read = (name: string) =>
  readFileSync(`${import.meta.dirname}/../../fixtures/firewall/${name}.txt`, 'utf8')
const nft = (text: string) => ({ command: 'nft -f -', text })
const iptables = (family: 4 | 6, text: string) => ({
  command: `${family === 4 ? 'iptables' : 'ip6tables'}-nft-restore --noflush`,
  text,
})

const docker = `*raw
-A PREROUTING -d 172.17.0.2/32 ! -i docker0 -j DROP
COMMIT
*filter
:FORWARD DROP
:DOCKER -
:DOCKER-USER -
-A FORWARD -j DOCKER-USER
-A FORWARD -o docker0 -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
-A FORWARD -o docker0 -j DOCKER
-A FORWARD -i docker0 -j ACCEPT
-A DOCKER -d 172.17.0.2/32 ! -i docker0 -o docker0 -p tcp --dport 80 -j ACCEPT
-A DOCKER ! -i docker0 -o docker0 -j DROP
COMMIT
*nat
:DOCKER -
-A PREROUTING -m addrtype --dst-type LOCAL -j DOCKER
-A OUTPUT ! -d 127.0.0.0/8 -m addrtype --dst-type LOCAL -j DOCKER
-A POSTROUTING -s 172.17.0.0/16 ! -o docker0 -j MASQUERADE
-A DOCKER -i docker0 -j RETURN
-A DOCKER ! -i docker0 -p tcp --dport 8000 -j DNAT --to-destination 172.17.0.2:80
COMMIT
`

const bans = Array.from({ length: 60 }, (_, at) => `10.0.0.${at}`)
const fail2ban = [
  iptables(
    4,
    `*filter\n:f2b-web -\n-I INPUT -p tcp -m multiport --dports 80,443 -j f2b-web
${bans.map(each => `-A f2b-web -s ${each} -j REJECT`).join('\n')}\n-A f2b-web -j RETURN
-I INPUT -m recent --update --seconds 3600 --name f2b-all -j DROP\nCOMMIT\n`,
  ),
  nft(`table inet f2b-table { set addr-set-web { type ipv4_addr; elements = { ${bans.join(', ')} }; }
chain f2b-chain { type filter hook input priority -1; tcp dport { 80, 443 } ip saddr @addr-set-web reject; }; }\n`),
]

const redirect = 'chain turn { type nat hook prerouting priority -100; tcp dport 80 redirect to :8080; }'

/** Random sets rarely have these chains. */
export const rareSets: readonly Sample[] = [
  // The port answers the only client that the rules let in, but not the connection of the check.
  `chain guard { type filter hook prerouting priority -150; ip saddr != ${addresses[4].friend} drop; }\n${redirect}`,
  // After the redirect, the packet no longer has the address of the VIP.
  `chain guard { type filter hook input priority 0; ct state new iifname eth0 ip daddr != ${addresses[4].vip} drop; }\n${redirect}`,
  // Only unusual clients avoid the redirect to a closed port.
  'chain turn { type nat hook prerouting priority -100; tcp sport > 100 tcp dport 80 redirect to :8081; }',
  // A short exchange needs no bare acknowledgement.
  'chain guard { type filter hook input priority 0; tcp flags == ack drop; }',
].map(chains => ({ family: 4, steps: [nft(`table ip wall {\n${chains}\n}\n`)] }))

/** The rules of firewalld, ufw, Docker and fail2ban, with closed and with open ports. */
export function listUsual(): Sample[] {
  const ofFamilies = ([4, 6] as const).flatMap((family): Sample[] => {
    const firewalld = {
      command: 'nft -j -f -',
      text: read('firewalld-1.3.3-with-vrrp').replace(/"handle": \d+, |, "handle": \d+/g, ''),
    }
    const open = nft(
      'add rule inet firewalld filter_IN_public_allow tcp dport 80 ct state { new, untracked } accept\n',
    )
    const ufw = iptables(family, read(`ufw-0.36.2-ipv${family}`))
    const user = `-A ufw${family === 4 ? '' : 6}-user-input`
    const allow = iptables(
      family,
      `*filter\n${user} -p tcp --dport 80 -j ACCEPT\n${user} -s ${addresses[family].friend} -p udp --dport 53 -j ACCEPT\nCOMMIT\n`,
    )
    const limit = iptables(
      family,
      `*filter\n${user} -p tcp --dport 80 -m conntrack --ctstate NEW -m recent --set
${user} -p tcp --dport 80 -m conntrack --ctstate NEW -m recent --update --seconds 30 --hitcount 6 -j REJECT
${user} -p tcp --dport 80 -j ACCEPT\nCOMMIT\n`,
    )
    const others = family === 4 ? [iptables(4, docker), ...fail2ban] : []
    return [
      { family, usual: 'firewalld', steps: [firewalld] },
      { family, usual: 'firewalld with an open port', steps: [firewalld, open, ...others] },
      { family, usual: 'ufw', steps: [ufw] },
      { family, usual: 'ufw allow', steps: [ufw, allow, ...others] },
      { family, usual: 'ufw limit', steps: [ufw, limit] },
    ]
  })
  return [
    ...ofFamilies,
    { family: 4, usual: 'Docker and fail2ban', steps: [iptables(4, docker), ...fail2ban] },
  ]
}
