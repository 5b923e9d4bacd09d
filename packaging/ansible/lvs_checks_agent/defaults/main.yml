---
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
# false: the user may read keepalived.conf, its included files and the journal instead.
lvs_checks_agent_helper: true

# The keepalived.conf that this user may read. Default: the one that keepalived uses.
lvs_checks_agent_config: ""

# The NRPE commands of this host: the name of each check, with a list of its options. For example:
#   check_lvs_realserver: [--vip, 192.0.2.10, -p, 80]
lvs_checks_agent_nrpe_commands: {}

# The monitoring hosts that may call these commands, in addition to those in nrpe.cfg.
lvs_checks_agent_nrpe_allowed_hosts: []

# Instead of these two variables: a file on the control host, such as one of lvs-checks objects --classic.
lvs_checks_agent_nrpe_file: ""

# The user of NRPE, and the directory with the checks.
lvs_checks_agent_nrpe_user: "{{ lvs_checks_agent_system.nrpe_user }}"
lvs_checks_agent_plugins: >-
  {{ lvs_checks_agent_system.plugins if lvs_checks_agent_program == '/usr/bin/lvs-checks'
     else lvs_checks_agent_program | dirname }}
