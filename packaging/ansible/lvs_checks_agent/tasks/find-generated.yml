---
- name: Find the addresses of this host
  ansible.builtin.setup:
    gather_subset: ["!all", "!min", network]
  when: ansible_facts.all_ipv4_addresses is not defined

- name: Find the generated file of this host
  ansible.builtin.assert:
    that: lvs_checks_agent_generated | length > 0
    fail_msg: >-
      {{ lvs_checks_agent_objects }}/nrpe has no file for {{ lvs_checks_agent_names | join(' or ') }}.
      Run lvs-checks objects --classic again, or set lvs_checks_agent_name to the name of this host there
    quiet: true
