# The site file of a cluster with direct routing: two directors, two real servers and one VIP.
# On the monitoring host, it is /etc/lvs-checks/shop.yaml. `lvs-checks docs site-file` explains all keys.

# Files, groups and templates get this name.
cluster: shop

# The monitoring host. NRPE on the directors and real servers answers only this address.
monitoring: [192.0.2.100]

# The NRPE commands use the plugin folder of Debian. The other value is redhat.
system: debian

# Each service calls its own NRPE command, which is easy to follow.
# Without this line, the services share one call for each host, and cause less load.
share: false

# The cluster tool: one fault sends one notification. The other value is classic.
mode: cluster

# The directors report their own keepalived.conf, so the monitoring host needs no copy.
directors:
  - { name: lvs1, address: 192.0.2.2 }
  - { name: lvs2, address: 192.0.2.3 }

# keepalived.conf only has addresses. These two sections give them names.
real-servers:
  web1: 192.0.2.21
  web2: 192.0.2.22
vips:
  192.0.2.10: { name: www }

# check_vip_service requests this page through the VIP, and from each real server. The limits are in seconds.
services:
  "192.0.2.10:80":
    check: http
    options: { url: /, warning: "2", critical: "5" }
