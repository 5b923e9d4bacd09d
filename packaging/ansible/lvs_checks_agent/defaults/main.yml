---
# The output directory of lvs-checks objects --classic, on the control host. The role installs the NRPE file of this host.
lvs_checks_agent_objects: ""

# The name of this host in that directory. Default: its name in the inventory, or one of its addresses.
lvs_checks_agent_name: ""

# The user of the agent. With NRPE commands that another role writes, name its user: nagios on Debian, nrpe on Red Hat.
lvs_checks_agent_user: lvs-checks

# The public keys of the monitoring hosts. They can only run the agent.
# With keys, the role creates the user, and replaces its authorized_keys.
lvs_checks_agent_keys: []

# Further options that the checks may have, such as log=/var/log/vrrp.log.
lvs_checks_agent_allow: []

# Options to remove that somebody has allowed by hand. An option that leaves the list above needs no entry here.
lvs_checks_agent_revoke: []

lvs_checks_agent_program: /usr/bin/lvs-checks

# A .deb or an .rpm on the control host. The role installs it, unless the host has this version.
lvs_checks_agent_package: ""

# true: the checks use the privileged helper, lvs-checks door.
# false: the user gets ACLs and fixed rules for sudo instead, from lvs-checks permissions --no-door.
lvs_checks_agent_helper: "{{ lvs_checks_agent_objects | length == 0 }}"

# The keepalived.conf that this user may read. Default: the one that keepalived uses, or that the NRPE commands name.
lvs_checks_agent_config: ""

# Without lvs_checks_agent_objects, the NRPE commands of this host: the name of each check, with a list of its options. For example:
#   check_lvs_realserver: [--vip, 192.0.2.10, -p, 80]
lvs_checks_agent_nrpe_commands: {}

# The monitoring hosts that may call these commands. The role adds them to the last allowed_hosts line of this host.
# It never removes an address there.
lvs_checks_agent_nrpe_allowed_hosts: []

# Instead of these two variables: a file on the control host.
lvs_checks_agent_nrpe_file: ""

# The user of NRPE, and the directory with the checks.
lvs_checks_agent_nrpe_user: "{{ lvs_checks_agent_system.nrpe_user }}"
lvs_checks_agent_plugins: >-
  {{ lvs_checks_agent_system.plugins if lvs_checks_agent_program == '/usr/bin/lvs-checks'
     else lvs_checks_agent_program | dirname }}
