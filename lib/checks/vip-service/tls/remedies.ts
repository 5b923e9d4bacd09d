import type { Remedies } from '../../../core/remedy.ts'
import { compareServers } from '../remedy-steps.ts'
import type { tlsRules } from './rules.ts'

const tls = {
  run: 'openssl s_client -connect VIP:PORT -servername NAME',
  text: 'It shows the certificates, their names and dates. End it with Ctrl-C.',
} as const

export const tlsRemedies = {
  'certificate-untrusted': {
    means: 'The certificate is not valid for this server. Browsers warn users, or refuse to open the page.',
    confirm: [tls, compareServers],
    fix: [
      {
        text: 'Install a certificate for this name on every real server, together with its intermediate certificates, and reload the service.',
      },
      {
        text: 'If the check uses another name than users do, add -H NAME or --server-name NAME. For your own issuer, add --ca-cert FILE.',
      },
    ],
    never: 'Do not use --no-verify if browsers verify the certificate: the alarm is right.',
  },
  'certificate-expires': {
    means:
      'The certificate or one of its issuers has expired, or it will expire soon. From then on, browsers warn users or refuse to open the page.',
    confirm: [
      tls,
      {
        run: 'openssl x509 -noout -enddate -in FILE',
        text: 'Run this on each real server for the file on disk. The service may not have loaded a new certificate yet.',
      },
      {
        run: 'systemctl list-timers',
        text: 'Run this on each real server. It shows whether the renewal (certbot, acme) has run.',
      },
    ],
    fix: [
      { text: 'Renew the certificate, and copy it to every real server.' },
      {
        text: 'If the check names an intermediate or root certificate, get the current chain from the issuer too.',
      },
      {
        run: 'systemctl reload SERVICE',
        text: 'Run this on every real server. Without it, the service continues to use the old certificate.',
      },
      compareServers,
    ],
  },
} as const satisfies Remedies<typeof tlsRules>
