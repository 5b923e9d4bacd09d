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

lvs_checks_agent_has_nrpe: "{{ lvs_checks_agent_nrpe_commands | length > 0 or lvs_checks_agent_nrpe_file | length > 0 }}"

# The users that run checks on this host.
lvs_checks_agent_users: >-
  {{ (([lvs_checks_agent_user] if lvs_checks_agent_keys | length > 0 or not lvs_checks_agent_has_nrpe else [])
      + ([lvs_checks_agent_nrpe_user] if lvs_checks_agent_has_nrpe else [])) | unique }}

lvs_checks_agent_package_copy: /var/cache/nagios-plugins-lvs/nagios-plugins-lvs.{{ lvs_checks_agent_system.extension }}
