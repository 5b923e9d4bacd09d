---
lvs_checks_agent_systems:
  debian:
    # The file decides the version, and an edited configuration file stays.
    install: [apt-get, install, -y, --allow-downgrades, -o, DPkg::Lock::Timeout=60, -o, DPkg::Options::=--force-confold]
    # Debian's NRPE recommends hundreds of megabytes of other plugins.
    install_nrpe: [--no-install-recommends, nagios-nrpe-server]
    extension: deb
    query_file: [dpkg-deb, --show, "--showformat=installed ${Version}"]
    query_host: [dpkg-query, --show, "--showformat=${db:Status-Status} ${Version}"]
    plugins: /usr/lib/nagios/plugins
    nrpe_directory: /etc/nagios/nrpe.d
    nrpe_unit: nagios-nrpe-server
    nrpe_user: nagios
  redhat:
    install: [dnf, install, -y]
    install_nrpe: [nrpe]
    extension: rpm
    query_file: [rpm, --query, --package]
    query_host: [rpm, --query]
    plugins: /usr/lib64/nagios/plugins
    nrpe_directory: /etc/nrpe.d
    nrpe_unit: nrpe
    nrpe_user: nrpe

lvs_checks_agent_system: "{{ lvs_checks_agent_systems['debian' if ansible_facts.pkg_mgr | default('') == 'apt' else 'redhat'] }}"

lvs_checks_agent_has_nrpe: >-
  {{ [lvs_checks_agent_objects, lvs_checks_agent_nrpe_file, lvs_checks_agent_nrpe_commands] | select | list | length > 0 }}

# Since NRPE 4.2, only the last such line counts, so ours would lock out other monitoring hosts.
# The role installs it as a comment, and lvs-checks permissions adds its addresses to the line that the host has.
lvs_checks_agent_allowed_line: '(?m)^[ \t]*allowed_hosts='

# The names and addresses that the generated file of this host may have in its name.
lvs_checks_agent_names: >-
  {{ [lvs_checks_agent_name] if lvs_checks_agent_name
     else ([inventory_hostname, inventory_hostname_short, ansible_host | default(inventory_hostname)]
           + ansible_facts.all_ipv4_addresses | default([]) + ansible_facts.all_ipv6_addresses | default([])) | unique }}

# The generated files of this host. A machine with several addresses may be several hosts, such as lvs-rs-192.0.2.21.
lvs_checks_agent_generated: >-
  {{ query('ansible.builtin.fileglob', lvs_checks_agent_objects ~ '/nrpe/*.cfg') | sort
     | select('search', '/([^/]+-rs-(?=[0-9a-f]*[.:]))?(' ~ lvs_checks_agent_names | map('string') | map('regex_escape') | join('|') ~ ')[.]cfg$') | list }}

lvs_checks_agent_cluster: >-
  {{ lookup('ansible.builtin.file', lvs_checks_agent_generated[0]) | regex_search('(?<=for the cluster ).*(?= [(]nrpe[)]: )') }}

# Where each of these files goes.
lvs_checks_agent_targets: >-
  {{ dict(lvs_checks_agent_generated | zip(lvs_checks_agent_generated | map('basename')
     | map('regex_replace', '^', lvs_checks_agent_system.nrpe_directory ~ '/lvs-checks-' ~ lvs_checks_agent_cluster ~ '-'))) }}

# The users that run checks on this host.
lvs_checks_agent_users: >-
  {{ (([lvs_checks_agent_user] if lvs_checks_agent_keys | length > 0 or not lvs_checks_agent_has_nrpe else [])
      + ([lvs_checks_agent_nrpe_user] if lvs_checks_agent_has_nrpe else [])) | unique }}

lvs_checks_agent_package_copy: /var/cache/nagios-plugins-lvs/nagios-plugins-lvs.{{ lvs_checks_agent_system.extension }}
