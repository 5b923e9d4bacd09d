/** Lines of keepalived about auth_hmac, and their troubles. Only the last two were not recorded. */
export const hmacLines: readonly (readonly [text: string, id: string])[] = [
  ['(VI_1) missing authentication trailer from 192.0.2.3', 'signature-missing'],
  ['(VI_1) vrrp packet from 192.0.2.3 too long, length 68 and expect 40', 'advert-too-long'],
  ['(VI_1) vrrp packet too long, length 68 and expect 40', 'advert-too-long'],
  ['(VI_1) invalid authentication HMAC from 192.0.2.3', 'signature-invalid'],
  ['(VI_1) invalid authentication MAC from 192.0.2.3', 'signature-invalid'],
  ['(VI_1) invalid authentication HMAC from fe80::18de:32ff:fe70:2bdc', 'signature-invalid'],
  ['(VI_1) unknown authentication key id 2 from 192.0.2.3', 'signing-key-unknown'],
  [
    '(VI_1) stale authentication trailer from 192.0.2.3, clock skew -30 sec exceeds window 5 sec',
    'clocks-differ',
  ],
  ['(VI_1) authentication clock skew -4 sec from 192.0.2.3 approaching window 5 sec', 'clocks-drift'],
  ['(VI_1) auth_hmac active_key 2 is not defined, disabling extension', 'signing-off'],
  ['(VI_1) auth_hmac active_key 0 is not defined, disabling extension', 'signing-off'],
  [
    '(/etc/keepalived/keepalived.conf: Line 10) (VI_1) auth_hmac key 2 length 5 not in range [32, 64]',
    'signing-key-refused',
  ],
  [
    "(/etc/keepalived/keepalived.conf: Line 9) (VI_1) auth_hmac key id 'hunter2hunter2' must be between 1 and 255",
    'signing-key-refused',
  ],
  ["(/etc/keepalived/keepalived.conf: Line 9) invalid number 'hunter2hunter2'", 'config-error'],
  ['(VI_1) replayed authentication trailer from 192.0.2.3', 'advert-repeated'],
  ['(VI_1) malformed authentication trailer from 192.0.2.3', 'signature-invalid'],
  ['(VI_1) vrrp packet from 192.0.2.3 too long, length 52 and expect 40', 'advert-too-long'],
]
