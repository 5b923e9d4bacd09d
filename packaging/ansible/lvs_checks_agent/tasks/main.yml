---
- name: Open the door for the agent, with its keys for ssh
  become: true
  block:
    - name: Set up ssh
      ansible.builtin.include_tasks: ssh.yml
      when: lvs_checks_agent_keys | length > 0

    # The command prints each change in a line that begins with a plus.
    - name: Open the door
      ansible.builtin.command:
        argv: >-
          {{ [lvs_checks_agent_program, 'door', '--open', '--user', lvs_checks_agent_user]
             + lvs_checks_agent_allow | map('regex_replace', '^', '--allow=') | list
             + lvs_checks_agent_revoke | map('regex_replace', '^', '--revoke=') | list }}
      register: lvs_checks_agent_door
      changed_when: lvs_checks_agent_door.stdout_lines | select('match', '[+] ') | list | length > 0
