# /etc/patroni_env.conf has the name and the addresses of each member.
scope: shop

restapi:
  listen: 0.0.0.0:8008

etcd3:
  hosts: 192.0.2.21:2379,192.0.2.22:2379,192.0.2.23:2379

bootstrap:
  dcs:
    ttl: 20
    loop_wait: 2
    retry_timeout: 9
    postgresql:
      use_pg_rewind: true
      parameters:
        shared_buffers: 32MB
  initdb:
    - encoding: UTF8
    - data-checksums

postgresql:
  listen: 0.0.0.0:5432
  data_dir: /var/lib/postgresql/15/shop
  bin_dir: /usr/lib/postgresql/15/bin
  use_unix_socket: true
  parameters:
    unix_socket_directories: /var/run/postgresql
  authentication:
    superuser: { username: postgres, password: change-me-superuser }
    replication: { username: replicator, password: change-me-replicator }
  pg_hba:
    - local all all peer
    - local replication all trust
    - host all all 127.0.0.1/32 scram-sha-256
    - host all postgres 192.0.2.0/24 scram-sha-256
    - host replication replicator 127.0.0.1/32 scram-sha-256
    - host replication replicator 192.0.2.0/24 scram-sha-256
