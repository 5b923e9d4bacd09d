---
# sshd only reads the keys at a login, so an open connection would keep its rights.
- name: End the open connections of the agent
  become: true
  ansible.builtin.command:
    argv: [pkill, --euid, "{{ lvs_checks_agent_user }}", --exact, sshd|sshd-session]
  register: lvs_checks_agent_ended
  changed_when: lvs_checks_agent_ended.rc == 0
  failed_when: lvs_checks_agent_ended.rc > 1
