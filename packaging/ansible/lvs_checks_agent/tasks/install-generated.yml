---
- name: Install the generated files
  ansible.builtin.copy:
    content: "{{ lookup('ansible.builtin.file', item.key, rstrip=false) | regex_replace(lvs_checks_agent_allowed_line, '#allowed_hosts=') }}"
    dest: "{{ item.value }}"
    owner: root
    group: root
    mode: "0644"
  loop: "{{ lvs_checks_agent_targets | dict2items }}"
  loop_control:
    label: "{{ item.value }}"
  register: lvs_checks_agent_nrpe_generated

# After a host has got a new name, its old file could override the new commands.
- name: Find the other files of this cluster
  ansible.builtin.find:
    paths: "{{ lvs_checks_agent_system.nrpe_directory }}"
    patterns: "*.cfg"
    contains: >-
      # (Made by lvs-checks objects for the cluster {{ lvs_checks_agent_cluster | regex_escape }}
      [(]nrpe[)]|Written by the Ansible role lvs_checks_agent):
  register: lvs_checks_agent_found

# They may contain edits, so they stay. NRPE only reads *.cfg.
- name: Rename them
  ansible.builtin.command:
    argv: [mv, --backup=numbered, "{{ item }}", "{{ item }}.old"]
  loop: "{{ lvs_checks_agent_found.files | map(attribute='path') | difference(lvs_checks_agent_targets.values() | list) }}"
  register: lvs_checks_agent_nrpe_renamed
  changed_when: true
