---
- name: Create the user of the agent
  ansible.builtin.user:
    name: "{{ lvs_checks_agent_user }}"
    system: true
    shell: /bin/sh
    password: "*"
  register: lvs_checks_agent_account

- name: Create its folder for ssh
  ansible.builtin.file:
    path: "{{ lvs_checks_agent_account.home }}/.ssh"
    state: directory
    follow: false
    owner: "{{ lvs_checks_agent_user }}"
    mode: "0700"
  # With --check, a new user has no home yet.
  when: lvs_checks_agent_account.home is defined

- name: Allow the keys to run the agent
  ansible.builtin.template:
    src: authorized_keys.j2
    dest: "{{ lvs_checks_agent_account.home }}/.ssh/authorized_keys"
    owner: "{{ lvs_checks_agent_user }}"
    mode: "0600"
  when: lvs_checks_agent_account.home is defined
  notify: End the open connections of the agent

- name: Find out whether logind runs
  ansible.builtin.stat:
    path: /run/systemd/seats
  register: lvs_checks_agent_logind

# Otherwise systemd starts and stops a manager for this user at each login.
- name: Keep the systemd manager of the user running
  ansible.builtin.command:
    argv: [loginctl, enable-linger, "{{ lvs_checks_agent_user }}"]
    creates: /var/lib/systemd/linger/{{ lvs_checks_agent_user }}
  when: lvs_checks_agent_logind.stat.exists
