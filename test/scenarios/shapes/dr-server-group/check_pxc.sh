#!/bin/sh
# A director may only have VIPs while its own database answers.
exec /etc/keepalived/check_pxc_real.sh --hostip=127.0.0.1 --port=3306
