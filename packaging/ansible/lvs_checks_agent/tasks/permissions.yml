---
# The command changes nothing. It prints comments, and commands that grant what is missing.
# With --check, the program or the user may not exist yet.
- name: Find the missing permissions
  ansible.builtin.command:
    argv: >-
      {{ [lvs_checks_agent_program, 'permissions', '--no-door', '--user', lvs_checks_agent_grantee]
         + (['--ssh'] if not lvs_checks_agent_is_nrpe and lvs_checks_agent_keys | length > 0 else [])
         + (lvs_checks_agent_calls if not lvs_checks_agent_is_nrpe and lvs_checks_agent_config else []) }}
  vars:
    lvs_checks_agent_is_nrpe: "{{ lvs_checks_agent_has_nrpe and lvs_checks_agent_grantee == lvs_checks_agent_nrpe_user }}"
    lvs_checks_agent_calls:
      [check_lvs_director, --config, "{{ lvs_checks_agent_config }}", check_ipvs_drift, --config, "{{ lvs_checks_agent_config }}"]
  register: lvs_checks_agent_missing
  check_mode: false
  changed_when: false
  failed_when: not ansible_check_mode and lvs_checks_agent_missing.rc not in [0, 1]

- name: Grant them
  vars:
    lvs_checks_agent_lines: "{{ lvs_checks_agent_missing.stdout_lines | default([]) }}"
    lvs_checks_agent_edits: "{{ lvs_checks_agent_lines | select('match', 'sed .*allowed_hosts=') | list }}"
    # The privileged helper replaces all permissions except those in allowed_hosts.
    lvs_checks_agent_script: "{{ lvs_checks_agent_edits if lvs_checks_agent_helper | bool else lvs_checks_agent_lines }}"
  block:
    - name: Check that allowed_hosts has room for the monitoring hosts
      ansible.builtin.assert:
        that: lvs_checks_agent_edits | length > 0 or lvs_checks_agent_lines | join is not search('allowed_hosts')
        fail_msg: "{{ lvs_checks_agent_lines | select('search', 'allowed_hosts') | list }}"
        quiet: true

    - name: Show what is missing
      ansible.builtin.debug:
        msg: "{{ lvs_checks_agent_script }}"
      when: lvs_checks_agent_missing.rc == 1 and lvs_checks_agent_script | length > 0
      changed_when: ansible_check_mode and lvs_checks_agent_script | reject('match', '#') | list | length > 0

    - name: Run the commands
      ansible.builtin.command:
        argv: [sh, -e]
        stdin: "{{ lvs_checks_agent_script | join('\n') }}"
      environment:
        DEBIAN_FRONTEND: noninteractive
      when: lvs_checks_agent_script | reject('match', '#') | list | length > 0
      register: lvs_checks_agent_granted
      changed_when: true
