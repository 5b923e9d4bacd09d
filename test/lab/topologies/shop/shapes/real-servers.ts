/** The hosts of the shapes with IPVS. The guest has no nginx, so it takes that of the booted hosts. */
import { realpathSync } from 'node:fs'
import { galleryRoot } from '../../../../support/gallery-root.ts'
import { makeCertificates } from '../../booted/cluster.ts'
import { write } from '../../lvs/cluster.ts'
import { type Member, realServer, router } from '../../shape/shape.ts'
import { siteFile } from '../hosts.ts'
import { installProgram, startInGuest } from '../programs.ts'

const site: string = `server {
    listen 80 default_server;
    listen 443 ssl default_server;
    server_name shop.example.com;

    ssl_certificate     /etc/nginx/shop.pem;
    ssl_certificate_key /etc/nginx/shop.pem;
    client_max_body_size 20m;

    location = /health {
        return 200 "ok\\n";
    }

    location /static/ {
        root /var/www/shop;
    }

    location / {
        proxy_pass http://127.0.0.1:8080;
        include proxy_params;
    }
}
`

/** The files that all hosts share. */
export function prepareGuest(): string {
  const root: string = `/host${realpathSync(galleryRoot)}`
  const certificates: string[] = [...makeCertificates({ certificates: { shop: ['shop.example.com'] } })]
    .filter(([file]) => file === 'ca.crt' || file.endsWith('.pem'))
    .map(([file, text]) => write(`/srv/certificates/${file}`, text))
  return `mkdir -p /srv/certificates /etc/ssl/certs /etc/nginx /var/lib/nginx /usr/share/nginx
cp '${root}/usr/sbin/nginx' /usr/sbin
cp -R '${root}/etc/nginx' /usr/share/nginx/etc
rm /usr/share/nginx/etc/sites-enabled/default
echo www-data:x:33:33::/var/www:/usr/sbin/nologin >>/etc/passwd
printf 'www-data:x:33:\\nadm:x:4:\\n' >>/etc/group
${certificates.join('')}cp /srv/certificates/ca.crt /etc/ssl/certs/ca-certificates.crt
${installProgram('application')}${installProgram('clients')}`
}

/** The configuration and the logs are those of Debian. */
const setup: string = `mount -t tmpfs -o mode=755 own /etc/nginx
mount -t tmpfs -o mode=755,size=8m own /var/lib/nginx
cp -R /usr/share/nginx/etc/. /etc/nginx
install -m 600 /srv/certificates/shop.pem /etc/nginx
${write(siteFile, site)}mkdir -p /var/log/nginx /var/www/shop/static
for log in access error; do install -m 640 -o www-data -g adm /dev/null /var/log/nginx/$log.log; done
seq 4000 >/var/www/shop/static/app.js
${startInGuest('application', '8080')}nginx
`

export const makeServer = (address: string, rest: Partial<Member>): Member =>
  realServer(address, { ports: [], setup, ...rest })

export const clientRouter: Member = router([{ addresses: ['192.0.2.1/24'] }], {
  sysctls: ['net.ipv4.conf.all.arp_announce=2'],
  ip: ['route add local 203.0.113.0/24 dev lo'],
})
