---
- name: Check the variables for NRPE
  ansible.builtin.assert:
    that:
      - >-
        [lvs_checks_agent_objects, lvs_checks_agent_nrpe_file, lvs_checks_agent_nrpe_commands or lvs_checks_agent_nrpe_allowed_hosts]
        | select | list | length == 1
      - lvs_checks_agent_nrpe_allowed_hosts is not string
      - lvs_checks_agent_nrpe_allowed_hosts | join(',') is match('[-A-Za-z0-9_.:/,]*\\Z')
      - lvs_checks_agent_nrpe_commands is mapping
    fail_msg: >-
      Use either lvs_checks_agent_objects, or lvs_checks_agent_nrpe_file, or a dictionary in lvs_checks_agent_nrpe_commands
      with a list of addresses in lvs_checks_agent_nrpe_allowed_hosts
    quiet: true

- name: Check the commands
  ansible.builtin.assert:
    that:
      - item.key is match('check_(lvs_director|lvs_realserver|lvs_cluster|lvs_failover|ipvs_drift|keepalived_config|vip_conflict|vip_ping|vip_service)\\Z')
      - item.value is none or item.value is sequence and item.value is not string and item.value is not mapping
      - item.value | default([], true) | join is not search('[\\x00-\\x1f\\x7f]')
    fail_msg: "{{ item.key }} must be the name of a check, with a list of options without control characters"
    quiet: true
  loop: "{{ lvs_checks_agent_nrpe_commands | dict2items }}"
  loop_control:
    label: "{{ item.key }}"

- name: Check the length of the commands
  ansible.builtin.assert:
    that: lookup('ansible.builtin.template', 'nrpe.cfg.j2', convert_data=false).encode('utf-8').splitlines() | map('length') | max <= 2046
    fail_msg: NRPE does not start if a line has more than 2046 bytes
    quiet: true

# An older program would not add the monitoring hosts to allowed_hosts.
- name: Check that the program is not older than this role
  ansible.builtin.command:
    argv: ["{{ lvs_checks_agent_program }}", permissions, --help]
  register: lvs_checks_agent_help
  changed_when: false
  failed_when: "'--no-door' not in lvs_checks_agent_help.stdout | default('')"
  when: not ansible_check_mode

- name: Install NRPE
  ansible.builtin.command:
    argv: "{{ lvs_checks_agent_system.install + lvs_checks_agent_system.install_nrpe }}"
    creates: /usr/sbin/nrpe
  environment:
    DEBIAN_FRONTEND: noninteractive
  register: lvs_checks_agent_nrpe_installed

- name: Write the NRPE commands
  ansible.builtin.copy:
    content: "{{ lookup('ansible.builtin.template', 'nrpe.cfg.j2', convert_data=false) }}"
    dest: "{{ lvs_checks_agent_system.nrpe_directory }}/lvs.cfg"
    owner: root
    group: root
    mode: "0644"
  register: lvs_checks_agent_nrpe_written
  when: lvs_checks_agent_objects | length == 0

- name: Install the output of lvs-checks objects
  ansible.builtin.include_tasks: install-generated.yml
  when: lvs_checks_agent_objects | length > 0

- name: Start NRPE, now and after each boot
  ansible.builtin.service:
    name: "{{ lvs_checks_agent_system.nrpe_unit }}"
    enabled: true
    state: started
  when: not (ansible_check_mode and lvs_checks_agent_nrpe_installed is changed)
