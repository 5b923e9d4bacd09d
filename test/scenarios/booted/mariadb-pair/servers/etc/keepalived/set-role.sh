#!/bin/sh
# Only the server with the VIP accepts writes.
case "$1" in
writer) mariadb -e 'SET GLOBAL read_only = OFF' ;;
replica) mariadb -e 'SET GLOBAL read_only = ON' ;;
esac
