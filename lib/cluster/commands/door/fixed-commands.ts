/** All that the keeper runs for the reader. None of them changes the host. docs/security.md lists them too. */

const number = String.raw`\d[\d.]{0,9}`
/** An address, a host name or an interface. It cannot be taken for an option. */
const name = String.raw`[\w:][\w.:@%+-]{0,254}`
/** An option may name a program by its path. */
const folder = '(?:/usr(?:/local)?)?/s?bin/'
const unit = String.raw`[\w*][\w.:@*\\-]{0,254}`

/** Only root gets their answers. */
const asRoot: readonly string[] = [
  String.raw`nft -j list (?:chains|ruleset|table \w+ [A-Za-z][\w-]*)`,
  'ip6?tables(?:-legacy|-nft)?-save',
  'arptables(?:-legacy|-nft)? -L -n',
  'firewall-cmd (?:--permanent )?--list-all-zones',
  'ip xfrm (?:policy|state count)',
  String.raw`(?:ip netns exec ${name} |nsenter --net=/proc/\d+/ns/net )?ipvsadm (?:-Sn|-L --timeout|-L --daemon|-Ln --thresholds|-Ln --stats --exact)`,
  'ss -Hlntu?p(?: --cgroup)?',
  'dmesg --time-format iso',
  String.raw`systemctl show (?:--all )?--property=[\w,]+(?: ${unit})+`,
]

/** They read packets of strangers, so they only get a raw socket. */
const withRawSocket: readonly string[] = [
  `ping(?: -[nr46]| -[Wwcsit] ${number}| -I ${name})*(?: --)? ${name}`,
  `(?:timeout -s INT ${number} )?(?:${folder})?arping(?: -[b0D]| -c ${number}| -[sIi] ${name})* ${name}`,
  `(?:${folder})?ndisc6 -m -n -r 1 -w ${number} ${name} ${name}`,
  String.raw`timeout ${number} ${folder}tcpdump -n -l -e -t -v -i ${name} \(ip proto 112 or ip6 proto 112\)`,
]

const [needsRoot, needsRawSocket] = [asRoot, withRawSocket].map(each => new RegExp(`^(?:${each.join('|')})$`))

/** These end after half a second. The keeper may run three of them at once. */
export const glance: RegExp = /^(?:timeout -s INT 0\.5 |\S*ndisc6 -m -n -r 1 -w 500 )/

/** undefined for any other command. Single spaces separate its words. */
export function findRights(command: string): 'root' | 'raw socket' | undefined {
  if (needsRoot?.test(command)) return 'root'
  return needsRawSocket?.test(command) ? 'raw socket' : undefined
}
