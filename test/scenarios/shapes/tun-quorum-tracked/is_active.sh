#!/bin/bash
# is_active.sh ADDRESS: to drain a real server, write "inactive" into its file on each director.
grep -qx active "/etc/keepalived/real_servers/$1.status"
