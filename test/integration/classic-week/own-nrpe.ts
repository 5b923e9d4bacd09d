/** The NRPE that the site has before the week. lb-b, app4 and sorry have none. */
import { type Name, plan } from './plan.ts'

export interface OwnNrpe {
  readonly host: Name
  /** The file with its settings, in /etc/nagios. */
  readonly file: string
  readonly allowed: readonly Name[]
}

export const ownNrpe: readonly OwnNrpe[] = [
  { host: 'lb-a', file: 'nrpe_local.cfg', allowed: ['monitor', 'other-mon'] },
  { host: 'app1', file: 'nrpe.cfg', allowed: ['monitor', 'other-mon'] },
  { host: 'app2', file: 'nrpe.d/site.cfg', allowed: ['monitor'] },
  { host: 'app3', file: 'nrpe.d/00-site.cfg', allowed: ['other-mon'] },
]

export const ownCommand: string = 'check_backup'

export function installNrpe({ host, file, allowed }: OwnNrpe): string {
  const addresses: string = ['127.0.0.1', ...allowed.map(name => plan[name])].join(',')
  return `DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends nagios-nrpe-server </dev/null
cd /etc/nagios
touch ${file}
grep -q ^allowed_hosts= ${file} || echo allowed_hosts= >>${file}
sed -i 's/^allowed_hosts=.*/allowed_hosts=${addresses}/' ${file}
echo 'command[${ownCommand}]=/usr/lib/nagios/plugins/check_dummy 0 "backup of ${host}"' >>${file}
systemctl restart nagios-nrpe-server`
}
