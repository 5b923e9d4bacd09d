---
# The check knows which file keepalived reads, and what that includes. A real server usually has none.
# With --check, the program may not be installed yet.
- name: Find keepalived.conf and its included files
  ansible.builtin.command:
    argv: >-
      {{ [lvs_checks_agent_program, 'check_ipvs_drift', '--no-health-checks', '--timeout=60', '--output=json', '-vvv']
         + (['--config=' ~ lvs_checks_agent_config] if lvs_checks_agent_config else []) }}
  register: lvs_checks_agent_drift
  check_mode: false
  changed_when: false
  failed_when: not ansible_check_mode and '"facts":' not in lvs_checks_agent_drift.stdout | default('')

- name: Let the users read these files and the journal
  vars:
    lvs_checks_agent_files: "{{ (lvs_checks_agent_drift.stdout | default('{}', true) | from_json).facts.expected.value.files | default([]) }}"
  when: lvs_checks_agent_files | length > 0
  block:
    - name: Install setfacl
      ansible.builtin.command:
        argv: "{{ lvs_checks_agent_system.install + ['acl'] }}"
        creates: /usr/bin/setfacl
      environment:
        DEBIAN_FRONTEND: noninteractive

    # An ACL keeps the owner and the group of each file. The script prints what it grants, or with --check would grant.
    # It also opens the directories above a file, from the top. A pattern of an include must be able to list them.
    - name: Add the missing ACLs
      ansible.builtin.command:
        argv: "{{ ['sh', '-ec', lvs_checks_agent_script, 'true' if ansible_check_mode else 'setfacl', item] + lvs_checks_agent_files }}"
      vars:
        lvs_checks_agent_script: |
          can() { runuser -u "$user" -- test "$1" "$2" 2>/dev/null; }
          grant() { "$0" -m "u:$user:$1" -- "$2"; echo "$1 $2"; }
          open_parents() (
            directory=$(dirname -- "$1")
            [ "$directory" != "$1" ] || exit 0
            open_parents "$directory"
            can -x "$directory" || grant rx "$directory"
          )
          user=$1
          shift
          for file; do
            open_parents "$file"
            open_parents "$(readlink -f -- "$file")"
            can -r "$(dirname -- "$file")" || grant rx "$(dirname -- "$file")"
            can -r "$file" || grant r "$file"
          done
      loop: "{{ lvs_checks_agent_users }}"
      register: lvs_checks_agent_granted
      check_mode: false
      changed_when: lvs_checks_agent_granted.stdout | length > 0

    - name: Read the members of the group systemd-journal
      ansible.builtin.command:
        argv: [getent, group, systemd-journal]
      register: lvs_checks_agent_group
      check_mode: false
      changed_when: false
      failed_when: false

    # The module user would create a user that does not exist.
    - name: Add the users to the group systemd-journal
      ansible.builtin.command:
        argv: [usermod, --append, --groups, systemd-journal, "{{ item }}"]
      loop: "{{ lvs_checks_agent_users }}"
      when: lvs_checks_agent_group.rc == 0 and item not in lvs_checks_agent_group.stdout.split(':')[-1].split(',')
      register: lvs_checks_agent_journal
      changed_when: true
