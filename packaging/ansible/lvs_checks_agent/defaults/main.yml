---
# The user of the agent. With NRPE, name its user: nagios on Debian, nrpe on Red Hat.
lvs_checks_agent_user: lvs-checks

# The public keys of the monitoring hosts. They can only run the agent.
# With keys, the role creates the user, and replaces its authorized_keys.
lvs_checks_agent_keys: []

# Further options that the checks may have, such as log=/var/log/vrrp.log.
lvs_checks_agent_allow: []

# The door keeps an option that you only remove from the list above. Move it to this list instead.
lvs_checks_agent_revoke: []

lvs_checks_agent_program: /usr/bin/lvs-checks
