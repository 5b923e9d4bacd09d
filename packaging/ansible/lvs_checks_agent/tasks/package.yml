---
- name: Check the type of the package
  ansible.builtin.assert:
    that: lvs_checks_agent_package.endswith('.' ~ lvs_checks_agent_system.extension)
    fail_msg: lvs_checks_agent_package must be a .{{ lvs_checks_agent_system.extension }} for this host
    quiet: true

- name: Create the directory for the package
  ansible.builtin.file:
    path: "{{ lvs_checks_agent_package_copy | dirname }}"
    state: directory
    owner: root
    mode: "0755"

# The copy stays, so that the next run transfers nothing.
- name: Copy the package
  ansible.builtin.copy:
    src: "{{ lvs_checks_agent_package }}"
    dest: "{{ lvs_checks_agent_package_copy }}"
    owner: root
    mode: "0644"

- name: Read the versions of the file and of the installed package
  ansible.builtin.command:
    argv: "{{ item }}"
  loop:
    - "{{ lvs_checks_agent_system.query_file + [lvs_checks_agent_package_copy] }}"
    - "{{ lvs_checks_agent_system.query_host + ['nagios-plugins-lvs'] }}"
  register: lvs_checks_agent_versions
  check_mode: false
  changed_when: false
  failed_when: false

# The module apt would need python3-apt, and the module dnf refuses an unsigned file even if the host allows it.
- name: Install the file
  ansible.builtin.command:
    argv: "{{ lvs_checks_agent_system.install + [lvs_checks_agent_package_copy] }}"
  environment:
    DEBIAN_FRONTEND: noninteractive
  vars:
    lvs_checks_agent_wanted: "{{ lvs_checks_agent_versions.results[0] }}"
  when: lvs_checks_agent_wanted.rc != 0 or lvs_checks_agent_wanted.stdout != lvs_checks_agent_versions.results[1].stdout
  changed_when: true
