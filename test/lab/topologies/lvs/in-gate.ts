/** The lab tier plays these scenarios of test/scenarios/lvs/, and the slow tier all others. */
export const inGate: readonly string[] = [
  ...['keepalived-killed', 'split-brain', 'tracked-script-weak', 'ip-forward-off', 'vip-left-on-standby'],
  ...['pair-vrid', 'keyword-mistyped'],
  ...['service-stopped', 'removed-in-wrong-order', 'tunnel-rp-filter', 'nat-gateway-wrong'],
  ...['real-server-removed-by-hand', 'sorry-server-active', 'mark-rule-flushed', 'weight-changed-by-hand'],
  ...['real-server-answers-arp', 'stranger-answers-ndp'],
  ...['wrong-page', 'certificate-expired', 'ping-filtered-on-director'],
  'failover',
]
