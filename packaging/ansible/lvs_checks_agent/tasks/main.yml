---
- name: Set up the checks of this host
  become: true
  block:
    - name: Find the package manager
      ansible.builtin.setup:
        gather_subset: ["!all", "!min", pkg_mgr]
      when:
        - ansible_facts.pkg_mgr is not defined
        - lvs_checks_agent_package | length > 0 or lvs_checks_agent_has_nrpe

    - name: Choose among the generated files
      ansible.builtin.include_tasks: find-generated.yml
      when: lvs_checks_agent_objects | length > 0

    - name: Install the package
      ansible.builtin.include_tasks: package.yml
      when: lvs_checks_agent_package | length > 0

    - name: Set up ssh
      ansible.builtin.include_tasks: ssh.yml
      when: lvs_checks_agent_keys | length > 0

    - name: Set up NRPE
      ansible.builtin.include_tasks: nrpe.yml
      when: lvs_checks_agent_has_nrpe

    - name: Grant the permissions
      ansible.builtin.include_tasks: permissions.yml
      loop: "{{ lvs_checks_agent_users }}"
      loop_control:
        loop_var: lvs_checks_agent_grantee
      when: not lvs_checks_agent_helper | bool or lvs_checks_agent_has_nrpe and lvs_checks_agent_grantee == lvs_checks_agent_nrpe_user

    # The command prints each change in a line that begins with a plus.
    - name: Start the privileged helper
      ansible.builtin.command:
        argv: >-
          {{ [lvs_checks_agent_program, 'door', '--open', '--prune', '--user', item]
             + lvs_checks_agent_allow | map('regex_replace', '^', '--allow=') | list
             + lvs_checks_agent_revoke | map('regex_replace', '^', '--revoke=') | list }}
      loop: "{{ lvs_checks_agent_users }}"
      when: lvs_checks_agent_helper | bool
      register: lvs_checks_agent_door
      changed_when: lvs_checks_agent_door.stdout_lines | select('match', '[+] ') | list | length > 0

  # Also after a failed task: the next run would find nothing changed, and NRPE would keep its old configuration.
  always:
    - name: Restart NRPE
      ansible.builtin.service:
        name: "{{ lvs_checks_agent_system.nrpe_unit }}"
        state: restarted
      when:
        - lvs_checks_agent_has_nrpe and not ansible_check_mode
        - >-
          [lvs_checks_agent_nrpe_written | default({}), lvs_checks_agent_nrpe_generated | default({}),
           lvs_checks_agent_nrpe_renamed | default({}), lvs_checks_agent_granted | default({})] | select('changed') | list | length > 0
