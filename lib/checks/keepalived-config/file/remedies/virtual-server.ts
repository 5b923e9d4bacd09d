import { virtualServerRules } from '../../../../parsers/keepalived/rules/virtual-server.ts'
import { completeRemedies, keepalivedRuns, log, showCpuTime, table } from './steps.ts'

const serverMissing = table('The virtual server is missing.')
const realServerMissing = table('The real server is missing.')
const servicesMissing = table('Services of the group are missing.')
const neverUp = table('The real server is missing, or has weight 0.')
const compareTable = table('Compare the virtual server with the file.')

export const virtualServerRemedies = completeRemedies(virtualServerRules, {
  'invalid-virtual-server': {
    means: 'The service does not exist: the director answers for its address, but refuses the connections.',
    confirm: [serverMissing],
    fix: 'Write virtual_server 192.0.2.10 80 {, with address and port in numbers. Or write virtual_server fwmark 1 {, or virtual_server group NAME {.',
  },
  'no-real-servers': {
    means: 'The service does not exist: the director answers for its address, but refuses the connections.',
    confirm: [serverMissing],
    fix: [
      'Add a real_server block. If there already is one, the alarm shows why keepalived ignores it.',
      'If the virtual server is no longer used, remove it.',
    ],
  },
  'invalid-setting': {
    means: 'keepalived ignores this line: the default applies, or the value of a line above.',
    confirm: [{ run: 'man keepalived.conf', text: 'It shows which values this keyword accepts.' }],
    fix: 'Write a value as the alarm suggests, or remove the line.',
  },
  'misread-number': {
    means: 'keepalived reads another number than you see, such as 5 for 5s.',
    confirm: [compareTable],
    fix: 'Write only the number, without a unit.',
  },
  'repeated-setting': {
    means: 'keepalived uses the later line. A change of the first one has no effect.',
    confirm: [compareTable],
    fix: 'Keep the correct line, and remove the other one.',
  },
  'ignored-words': {
    means: 'keepalived ignores the rest of this line. A health check that starts there does not exist.',
    fix: 'Put each keyword on its own line. To switch off a flag, remove its line: alpha false means alpha.',
  },
  'no-protocol': {
    means: 'The service uses UDP. The director refuses TCP connections.',
    confirm: [table('UDP is in front of the address.')],
    fix: 'Write protocol TCP into the virtual_server block. If it should be UDP, write protocol UDP.',
  },
  'unknown-protocol': {
    means:
      'The service uses UDP, or the protocol of a line above. The director refuses connections with another protocol.',
    confirm: [table('It shows TCP or UDP in front of the address.')],
    fix: 'Write protocol TCP, UDP or SCTP.',
  },
  'ignored-protocol': {
    means: 'Nothing is wrong: keepalived balances packets with this mark, whatever their protocol.',
    confirm: [
      {
        run: 'nft list ruleset',
        text: 'It shows which packets get the mark. If iptables sets it: iptables -t mangle -S.',
      },
    ],
    fix: 'Remove the line, and select the protocol where the mark is set.',
  },
  'no-scheduler': {
    means:
      'keepalived uses wlc: a connection goes to the real server with the fewest connections for its weight. Perhaps you expect another scheduler.',
    confirm: [table('The address is followed by wlc.')],
    fix: 'Write lb_algo wlc to keep it, or another scheduler.',
  },
  'unknown-scheduler': {
    means: 'The service uses the scheduler that the alarm names.',
    confirm: [table('The address is followed by the scheduler.')],
    fix: 'Write lb_algo with one of rr, wrr, lc, wlc, sh, mh, dh, sed, nq, lblc, lblcr, fo, ovf, twos.',
  },
  'misplaced-flag': {
    means:
      'The scheduler works without this flag. Clients get other real servers, or none if theirs has failed.',
    confirm: [table('The scheduler is followed by its flags.')],
    fix: 'Put the flag below lb_algo. Use sh-port and sh-fallback with sh, mh-port and mh-fallback with mh.',
  },
  'foreign-flag': {
    means:
      'The scheduler works without this flag. Clients get other real servers, or none if theirs has failed.',
    confirm: [table('The scheduler is followed by its flags.')],
    fix: 'Use sh-port and sh-fallback with lb_algo sh, mh-port and mh-fallback with lb_algo mh.',
  },
  'no-forwarding': {
    means:
      'The director forwards packets by NAT. Real servers prepared for DR answer the clients directly, but from an address that the clients do not know: no connection works.',
    confirm: [table('Masq is next to the real servers.')],
    fix: 'Write lb_kind DR, NAT or TUN in upper case, above the real servers.',
  },
  'unknown-forwarding': {
    means:
      'The director forwards packets by NAT, or by the method of a line above. If the real servers are prepared for another method, no connection works.',
    confirm: [table('Route means DR, Masq means NAT, Tunnel means TUN.')],
    fix: 'Write DR, NAT or TUN in upper case: lb_kind in the virtual server, lvs_method in a real server.',
  },
  'cleared-ops': {
    means: 'keepalived ignores ops, and balances whole connections instead of single packets.',
    fix: 'Remove ops. If the service uses UDP, write protocol UDP.',
  },
  'cleared-suspend': {
    means: 'The director also checks real servers while it is BACKUP. This costs only a few requests.',
    fix: 'Remove ha_suspend.',
  },
  'suspended-group': {
    means:
      'A dead real server keeps its clients, also on the MASTER. With alpha, no real server ever gets clients.',
    fix: 'Remove ha_suspend on all directors. Then the standby also checks the real servers.',
  },
  'forced-persistence': {
    means:
      'Each client stays with one real server for 360 s. So do all clients behind one address, such as that of a company.',
    confirm: [table('The scheduler is followed by persistent 360.')],
    fix: 'Write the port: virtual_server 192.0.2.10 80 {. If you want persistence, write persistence_timeout 360.',
  },
  'odd-granularity': {
    means:
      'Clients that have nothing in common share one real server. Nearly all load goes to a few of them.',
    confirm: [table('The scheduler is followed by the mask, such as 0.0.0.24.')],
    fix: 'For IPv4, write a mask: persistence_granularity 255.255.255.0. For IPv6, write the prefix length, such as 64.',
  },
  'copied-check': {
    means: 'keepalived does not notice when this real server fails. It removes it when the other one fails.',
    fix: 'Remove connect_ip: the health check then asks its own real server.',
  },
  'low-threshold': {
    means:
      'IPVS also counts connections that were closed in the last two minutes. So a single client reaches this limit.',
    fix: 'Remove uthreshold, or raise it above the number of connections in two busy minutes.',
  },
  'slow-check': {
    means:
      'keepalived looks at the real server so rarely that clients get errors for a long time after it has failed.',
    fix: 'Write delay_loop 6. If somebody slowed the checks down for some work, remove that line.',
  },
  'idle-granularity': {
    means:
      'Persistence works for each client address alone. Clients of one network get different real servers.',
    confirm: [table('The services of the group have no mask.')],
    fix: 'If clients of one network must share a real server, write a virtual_server for each address instead of the group.',
  },
  'idle-engine': {
    means: 'keepalived balances each connection on its own, whatever it has in common with earlier ones.',
    confirm: [table('The scheduler is followed neither by persistent nor by pe.')],
    fix: 'Add persistence_timeout 360, or remove persistence_engine.',
  },
  'quorum-reduced': {
    means:
      'keepalived lowers the quorum. The service counts as up with fewer real servers, and the sorry server comes later.',
    confirm: [log('It contains: reducing quorum.')],
    fix: 'Write a quorum that the weights of all real servers together can reach. It counts weights, not servers.',
  },
  'hysteresis-reduced': {
    means: 'The distance between gaining and losing the quorum is smaller than configured.',
    fix: 'Write a hysteresis below the quorum.',
  },
  'misplaced-sorry-setting': {
    means:
      'keepalived uses the sorry server without this setting: with another forwarding method, or not inhibited.',
    fix: 'Put the line below sorry_server. If sorry_server is missing, remove the line.',
  },
  'sorry-inhibit': {
    means:
      'The setting of the real server decides what happens to the sorry server: keepalived removes it, or keeps it with weight 0.',
    fix: 'Write both sorry_server_inhibit and inhibit_on_failure, or neither.',
  },
  'duplicate-virtual-server': {
    means:
      'The service gets the settings of one block, but the real servers of both. Nobody can know which block a change must go into.',
    confirm: [table('One service has the real servers of both blocks.')],
    fix: 'Remove one of the two blocks, or correct its address, port or protocol.',
    afterwards: [
      {
        run: 'check_ipvs_drift',
        text: 'It shows what the other block has left in the kernel. A restart of keepalived removes it.',
      },
    ],
  },
  'zero-mark': {
    means: 'This service does not exist: no packet has the mark 0.',
    confirm: [table('A service with the address 255.255.255.255 may exist.')],
    fix: 'Write the mark that nft or iptables sets: a number from 1.',
  },
  'second-script': {
    means: 'keepalived runs the first of the two scripts, but never the second.',
    fix: 'Keep one line. If you need both scripts, write one script that runs both.',
  },
  'invalid-group-entry': {
    means:
      'The service of this entry does not exist, and the director refuses its clients. The other services of the group work.',
    confirm: [servicesMissing],
    fix: 'Write one entry on each line: 192.0.2.10 80, or the range 192.0.2.10-20 80, or fwmark 1. Write addresses in numbers, and the lower end of a range first.',
  },
  'empty-group': {
    means: 'keepalived removes the group and its virtual server: none of its services exists.',
    confirm: [servicesMissing],
    fix: 'Add entries such as 192.0.2.10 80 to the group, each on its own line.',
  },
  'mixed-group': {
    means: 'keepalived removes the group and its virtual server: none of its services exists.',
    confirm: [servicesMissing],
    fix: 'Write fwmark 1 inet or fwmark 1 inet6, or use one group for each address family.',
  },
  'unknown-group': {
    means: 'keepalived ignores this virtual server when it runs: none of its services exists.',
    confirm: [servicesMissing, log('It names the group that does not exist.')],
    fix: 'Correct the name: upper and lower case matter. Or add the virtual_server_group block, and check that its file is included.',
  },
  'group-family': {
    means: 'keepalived ignores this virtual server when it runs: none of its services exists.',
    confirm: [servicesMissing, log('It contains a message that the families do not match.')],
    fix: 'Use addresses of one family in the group and its real servers. They may only differ with lvs_method TUN.',
  },
  'duplicate-group': {
    means:
      'keepalived uses only the first group. The services of the second one do not exist, or are those of the first.',
    confirm: [servicesMissing],
    fix: 'Put the entries of both into one block, or rename one of them.',
  },
  'endless-host': {
    means:
      "keepalived's checker process never gets past this block. It balances no service, and uses all the time of one processor.",
    confirm: [showCpuTime('The CPU time of the checker process grows.')],
    fix: 'Write an SMTP_CHECK for each host, with its address after connect_ip. keepalived 2.3.4 reads host blocks again.',
    load: 'restart',
  },
  'endless-range': {
    means:
      "keepalived's checker process adds the first /24 again and again, fills the log, and never gets to the real servers. No service works.",
    confirm: [
      showCpuTime('The CPU time of the checker process grows.'),
      log('It contains the same services again and again.'),
    ],
    fix: [
      'Write a range for each /24: 192.0.2.1-254 80 on one line, 198.51.100.1-254 80 on the next.',
      'A process in this loop ignores a reload. When keepalived restarts, systemd kills it after 90 s.',
    ],
    load: 'restart',
    never: 'Do not reload keepalived with this mistake: all services are lost.',
  },
  'cut-range': {
    means: 'Services beyond the first group of digits do not exist, and the director refuses their clients.',
    confirm: [servicesMissing],
    fix: 'Write a range for each /112, so that both ends differ only in the last group of digits.',
  },
  'invalid-real-server': {
    means: 'The real server gets no connections, and the others have to do its work.',
    confirm: [realServerMissing],
    fix: 'Write real_server 192.0.2.21 80 {, with address and port in numbers: keepalived does not look up names.',
  },
  'invalid-sorry-server': {
    means: 'keepalived uses no sorry server: if all real servers fail, the director refuses the clients.',
    fix: 'Write sorry_server 192.0.2.30 80, with address and port in numbers.',
  },
  'family-mismatch': {
    means: 'The server gets no connections, and the others have to do its work.',
    confirm: [realServerMissing],
    fix: 'Use an address of the same family as the virtual server. They may only differ with lvs_method TUN.',
  },
  'duplicate-real-server': {
    means: 'keepalived ignores the second block. A change of its weight or its checks has no effect.',
    fix: 'Remove one of the two blocks, or correct its address or port.',
  },
  'collapsed-real-server': {
    means:
      'The kernel has one real server for both blocks. If the checks of one block fail, keepalived may remove it for both.',
    confirm: [table('The real server appears once.')],
    fix: 'Remove one of the two blocks. With DR and TUN, a real server uses the port of its virtual server.',
  },
  'port-mismatch': {
    means:
      'Clients get the port of the virtual server, but no health check asks that port. keepalived may remove a good real server, or keep a bad one.',
    confirm: [table('The real server has the port of the virtual server.')],
    fix: 'Write the port of the virtual server. If the service really has another port, use NAT. If only the check should use another port, write connect_port into it.',
  },
  'ignored-port': {
    means: 'The director does not forward to this port. Only the health checks use it.',
    fix: 'Remove the port, and write connect_port 80 into each check of the real server.',
  },
  'no-weight': {
    means:
      'No real server gets new connections. The director refuses clients, or sends all of them to the sorry server.',
    confirm: [table('All real servers have weight 0.')],
    fix: 'Write weight 1 or more for at least one real server that works.',
  },
  'reversed-thresholds': {
    means: 'The kernel refuses the real server, so it gets no connections.',
    confirm: [realServerMissing, log('It contains an IPVS error for this real server.')],
    fix: 'Write a uthreshold above lthreshold, or remove both.',
  },
  unchecked: {
    means: 'If this real server fails, it stays in use, and its share of the clients gets no answer.',
    confirm: [table('The real server is in use even if its service is stopped.')],
    fix: [
      'For TCP, add TCP_CHECK {, connect_timeout 3 and } on three lines to the real_server block. HTTP_GET with a url finds more failures.',
      'For UDP, add a DNS_CHECK, UDP_CHECK or MISC_CHECK instead. For SCTP, add a MISC_CHECK.',
      'First try by hand what the check will ask: a failing check removes the real server.',
    ],
  },
  'dropped-checker': {
    means:
      'This check does not exist. If the real server fails, it stays in use, and its share of the clients gets no answer. Without a url, keepalived before 2.2.8 may also crash.',
    confirm: [keepalivedRuns],
    fix: 'Add what is missing. HTTP_GET needs a url block with path / and status_code 200, MISC_CHECK a misc_path, FILE_CHECK a track_file, BFD_CHECK the name of a bfd_instance above.',
  },
  'dropped-url': {
    means: 'keepalived does not ask for this page. If it is the only one, the whole check does not exist.',
    fix: 'Write path / into the url block, on its own line, with the page to ask for.',
  },
  'check-always-fails': {
    means: 'keepalived removes this real server and never adds it again, however well it works.',
    confirm: [neverUp],
    fix: 'Write a max_reply_length that is not below min_reply_length. Its default is 255.',
  },
  'portless-check': {
    means: 'keepalived removes this real server and never adds it again, however well it works.',
    confirm: [neverUp],
    fix: 'Write connect_port 80 into the check, or a port into the real_server line.',
  },
  'unreadable-script': {
    means:
      'A notify script never runs. With a misc_path, keepalived crashes: it checks no service, and may balance none.',
    confirm: [keepalivedRuns, log('It may contain a message that a child process died of signal 11.')],
    fix: 'Put the full path of the program and its arguments into one pair of double quotes: misc_path "/usr/local/sbin/check-web 192.0.2.21".',
    load: 'restart',
    never: 'Do not reload keepalived with this mistake: a crashed process checks nothing.',
  },
  'old-setting': {
    means: 'The keyword still works. A later version of keepalived may not know it.',
    fix: 'Use the new keyword that the alarm names, such as retry instead of nb_get_retry.',
  },
  'second-ssl': {
    means:
      'keepalived uses the later block or line. SSL_GET does not use the certificate or key of the first one.',
    fix: 'Put all lines into one SSL block, each of them once.',
  },
})
